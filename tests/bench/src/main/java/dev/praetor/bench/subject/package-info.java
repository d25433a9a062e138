/** Starts the agents under test, and reads their CPU time and memory. */
@NullMarked
package dev.praetor.bench.subject;

import org.jspecify.annotations.NullMarked;
