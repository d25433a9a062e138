/** Derives history records from changes, and past states from history records. */
@NullMarked
package dev.praetor.state.history;

import org.jspecify.annotations.NullMarked;
