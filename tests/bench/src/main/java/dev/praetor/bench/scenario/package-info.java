/** The benchmark scenarios, one per class. */
@NullMarked
package dev.praetor.bench.scenario;

import org.jspecify.annotations.NullMarked;
