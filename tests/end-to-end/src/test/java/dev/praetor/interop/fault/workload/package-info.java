/** Concurrent HTTP clients that record their histories. */
@NullMarked
package dev.praetor.interop.fault.workload;

import org.jspecify.annotations.NullMarked;
