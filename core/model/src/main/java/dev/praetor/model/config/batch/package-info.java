/** Atomic writes of several config entries, and their dry runs. */
@NullMarked
package dev.praetor.model.config.batch;

import org.jspecify.annotations.NullMarked;
