package dev.praetor.state.command;

import dev.praetor.model.history.Author;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;

/**
 * When and why the leader proposed a command. It feeds the history journal and never affects the replicated state.
 *
 * @param millis the leader's time in epoch milliseconds
 * @param term the leader's Raft term
 * @param leader the leader's node name
 */
public record Stamp(long millis, Author author, long term, String leader) {

    /** Returns a stamp that has only an author. The leader adds the rest when it proposes the command. */
    public static Stamp of(Author author) {
        return new Stamp(0, author, 0, "");
    }

    public void write(MsgpackWriter out) {
        out.int64(millis);
        author.write(out);
        out.int64(term);
        out.string(leader);
        author.writeNode(out);
    }

    public static Stamp read(MsgpackReader in) {
        long millis = in.int64();
        Author author = Author.read(in);
        long term = in.int64();
        String leader = in.string();
        return new Stamp(millis, author.readNode(in), term, leader);
    }
}
