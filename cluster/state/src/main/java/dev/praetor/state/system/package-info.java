/** Bookkeeping: per-subject indexes, extinctions and floors. */
@NullMarked
package dev.praetor.state.system;

import org.jspecify.annotations.NullMarked;
