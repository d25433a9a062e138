/** The system under test: an agent started by the benchmark or one that is already running. */
@NullMarked
package dev.praetor.bench.subject;

import org.jspecify.annotations.NullMarked;
