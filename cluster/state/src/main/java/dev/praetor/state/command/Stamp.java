package dev.praetor.state.command;

import dev.praetor.model.history.Author;
import dev.praetor.model.request.Ticket;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import org.jspecify.annotations.Nullable;

/**
 * When and why the leader proposed a command. It feeds the history journal, and only its ticket affects the replicated
 * state. The ticket is here so that every layer that rewrites a command keeps it.
 *
 * @param millis the leader's time in epoch milliseconds
 * @param term the leader's Raft term
 * @param leader the leader's node name
 */
public record Stamp(
        long millis,
        Author author,
        long term,
        String leader,
        @Nullable Ticket ticket) {

    public Stamp(long millis, Author author, long term, String leader) {
        this(millis, author, term, leader, null);
    }

    /** Returns a stamp that has only an author. The leader adds the rest when it proposes the command. */
    public static Stamp of(Author author) {
        return new Stamp(0, author, 0, "");
    }

    public Stamp with(@Nullable Ticket newTicket) {
        return new Stamp(millis, author, term, leader, newTicket);
    }

    public void write(MsgpackWriter out) {
        out.int64(millis);
        author.write(out);
        out.int64(term);
        out.string(leader);
        if (ticket == null) {
            author.writeNode(out);
            if (!author.message().isEmpty()) {
                // Nil takes the ticket's place.
                out.bytes(null);
            }
        } else {
            out.string(author.node());
            ticket.write(out);
        }
        author.writeMessage(out);
    }

    public static Stamp read(MsgpackReader in) {
        long millis = in.int64();
        Author author = Author.read(in);
        long term = in.int64();
        String leader = in.string();
        Author withNode = author.readNode(in);
        Ticket ticket = in.hasRemaining() && !in.isNil() ? Ticket.read(in) : null;
        return new Stamp(millis, withNode.readMessage(in), term, leader, ticket);
    }
}
