package dev.praetor.consensus;

import dev.praetor.base.reply.Reply;
import java.util.function.Function;

/**
 * A member's evidence of a fork: two logs with the same cluster ID that have committed different entries, as after a
 * server was restored from an old copy. Thread-safe and non-blocking.
 */
public interface Forks {
    /** Identifies a log entry. */
    record Entry(long index, long term) {}

    /** Returns the entry that gave this member its current voters, or a later one. */
    Entry votersSince();

    /** Sets a check that must succeed for a node ID before this member adds that server. */
    void beforeAdding(Function<String, Reply<Void>> check);

    /** Returns the ID of a leader that this member is rejecting because their logs conflict, or an empty string. */
    String rejectedLeader();

    /** Returns whether an operator chose this member's voters with {@code peers.json}, which forks the log on purpose. */
    boolean isForced();

    /** Sets the listener for each request from a {@link #rejectedLeader}. It must not block. */
    void onRejection(Runnable listener);
}
