package dev.praetor.state.command;

import dev.praetor.model.history.Author;
import dev.praetor.model.request.Ticket;
import org.jspecify.annotations.Nullable;

/**
 * A state change in the Raft log. It carries every timestamp, ID and random number needed to apply it, and never the
 * caller's token.
 *
 * @param type determines the request's record type
 * @param stamp the time and author; null in an entry that was stored without one
 */
public record Command(
        CommandType type, Record request, @Nullable Stamp stamp) {

    public Command(CommandType type, Record request) {
        this(type, request, null);
    }

    /** Returns a copy with an author. A command without one is attributed to the cluster. */
    public Command by(Author author) {
        return stamped(Stamp.of(author));
    }

    public @Nullable Ticket ticket() {
        return stamp == null ? null : stamp.ticket();
    }

    public Command stamped(Stamp newStamp) {
        return new Command(type, request, newStamp);
    }
}
