/** Benchmarks of the Java client and the test server inside an application's JVM. */
@NullMarked
package dev.praetor.bench.library;

import org.jspecify.annotations.NullMarked;
