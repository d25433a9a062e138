package dev.praetor.consensus;

/** Receives Raft metrics from a durable member. Called on the threads that do the work, so it must be fast. */
public interface RaftObserver {

    /** Discards all metrics. */
    RaftObserver NONE = new RaftObserver() {};

    /**
     * Called after entries are appended and synced to disk.
     *
     * @param leading whether this member is the leader, and so wrote the entries itself
     * @param bytes the total size of the commands
     */
    default void appended(boolean leading, int entries, long bytes, long durationNanos) {}

    /**
     * Called when the log is truncated.
     *
     * @param front true for a prefix covered by a snapshot, false for a suffix that conflicts with a new leader's log
     */
    default void truncated(boolean front) {}

    /** Called when a requested snapshot is complete. */
    default void snapshotTaken(long durationNanos) {}

    /** Called after the state is written to a snapshot, which is one step of taking it. */
    default void snapshotWritten(long durationNanos) {}

    /** Called after the state is loaded from a local snapshot or one sent by the leader. */
    default void snapshotRead(long durationNanos) {}

    /** Called after a quorum confirms leadership for a read. */
    default void readConfirmed(long durationNanos) {}

    /** Called when this member starts an election by voting for itself in a new term. A pre-vote is not one. */
    default void electionStarted() {}

    /** Called when this follower's election timeout expires without contact from the leader. */
    default void leaderContactLost() {}

    /** Called when this leader steps down because it lost contact with a quorum. */
    default void quorumContactLost() {}
}
