/** A single-threaded, closed-loop HTTP client, light enough to share two cores with the system under test. */
@NullMarked
package dev.praetor.bench.load;

import org.jspecify.annotations.NullMarked;
