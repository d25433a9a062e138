package dev.praetor.migration.raft;

import java.util.List;

/**
 * An AppendEntries request with at most one entry.
 *
 * @param voters the configuration to append after {@code prevLogIndex}; empty for no entry
 */
public record AppendEntries(
        long term, long prevLogIndex, long prevLogTerm, long commitIndex, long entryTerm, List<RaftServer> voters) {
    public AppendEntries {
        voters = List.copyOf(voters);
    }

    /** Reads the receiver's term and last index. The receiver rejects the request and changes nothing. */
    public static AppendEntries readTerm() {
        return new AppendEntries(0, 0, 0, 0, 0, List.of());
    }

    /**
     * Makes the receiver a follower. Consul handles a heartbeat beside its main loop, where a deposed leader may still
     * be appending. Setting {@code prevLogTerm} sends this message through that loop, so the log is final when it
     * responds.
     */
    public static AppendEntries fence(long term) {
        return new AppendEntries(term, 0, 1, 0, 0, List.of());
    }

    /**
     * Raises the receiver's term, and is then rejected because it follows an entry that no log has. Unlike a fence, it
     * does not count as contact with a leader, which would make the receiver's old state look recent to clients.
     */
    public static AppendEntries raiseTerm(long term) {
        return new AppendEntries(term, Long.MAX_VALUE, 1, 0, 0, List.of());
    }

    public static AppendEntries heartbeat(long term) {
        return new AppendEntries(term, 0, 0, 0, 0, List.of());
    }

    /** Commits the log up to {@code commitIndex}, if it has the given entry. */
    public static AppendEntries commit(long term, long lastIndex, long lastTerm, long commitIndex) {
        return new AppendEntries(term, lastIndex, lastTerm, commitIndex, 0, List.of());
    }

    /** Appends a configuration after the given entry. It takes effect without being committed. */
    public static AppendEntries configuration(long term, long lastIndex, long lastTerm, List<RaftServer> voters) {
        return configuration(term, lastIndex, lastTerm, term, voters);
    }

    /** Appends a configuration entry that was created in {@code entryTerm}, which may precede the request's term. */
    public static AppendEntries configuration(
            long term, long lastIndex, long lastTerm, long entryTerm, List<RaftServer> voters) {
        if (voters.isEmpty()) {
            throw new IllegalArgumentException("a configuration needs at least one voter");
        }
        return new AppendEntries(term, lastIndex, lastTerm, 0, entryTerm, voters);
    }
}
