package dev.praetor.consensus.local;

import dev.praetor.state.command.Command;
import org.jspecify.annotations.Nullable;

/**
 * A committed entry in the in-memory log.
 *
 * @param command null for entries that change no state: the start of a term, or a configuration change
 */
record LocalEntry(long index, long term, @Nullable Command command) {}
