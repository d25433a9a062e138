/** Tracks when state changes happened, which the replicated state does not record. */
@NullMarked
package dev.praetor.server.history;

import org.jspecify.annotations.NullMarked;
