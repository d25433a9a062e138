package dev.praetor.consensus;

/**
 * A member's Raft statistics at one point in time.
 *
 * @param state {@code Leader}, {@code Follower}, {@code Candidate} or {@code Shutdown}
 * @param lastContactMillis the time since the last contact with the leader: 0 on the leader, and -1 if there has been
 *     no contact
 */
public record RaftStats(
        String state,
        long term,
        long lastLogIndex,
        long lastLogTerm,
        long commitIndex,
        long appliedIndex,
        long fsmPending,
        long lastSnapshotIndex,
        long lastSnapshotTerm,
        long lastContactMillis) {}
