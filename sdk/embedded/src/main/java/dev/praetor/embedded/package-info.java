/**
 * In-process servers for application tests. They use no files and no ports except HTTP, and support a controllable
 * clock and network partitions.
 */
@NullMarked
package dev.praetor.embedded;

import org.jspecify.annotations.NullMarked;
