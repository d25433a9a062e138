/**
 * Measures the CPU time of many operations side by side, to find the slow features that no load test covers.
 *
 * <p>The operations are data: each resource in this package is a table of {@link dev.praetor.bench.sweep.Row}s, and
 * tests/bench/README.md describes their syntax. {@link dev.praetor.bench.sweep.Sweep} decides what is measured, and a
 * {@link dev.praetor.bench.sweep.Side} runs a row's steps on the agents of one program.
 */
@NullMarked
package dev.praetor.bench.sweep;

import org.jspecify.annotations.NullMarked;
