/** Benchmark results and the table that prints them. */
@NullMarked
package dev.praetor.bench.report;

import org.jspecify.annotations.NullMarked;
