/**
 * Praetor servers for tests: a single server or a cluster, with a controllable clock, network partitions and
 * assertions.
 *
 * <p>Use {@link dev.praetor.testing.PraetorTest} on a JUnit test class, or {@link dev.praetor.testing.PraetorServer}
 * directly.
 */
@NullMarked
package dev.praetor.testing;

import org.jspecify.annotations.NullMarked;
