package dev.praetor.migration.raft;

import java.util.List;

/**
 * An InstallSnapshot request, without its data.
 *
 * @param voters the configuration that replaces the receiver's
 * @param size the length of {@code state.bin} in bytes
 */
public record InstallSnapshot(
        long term, long lastLogIndex, long lastLogTerm, List<RaftServer> voters, long configurationIndex, long size) {
    public InstallSnapshot {
        voters = List.copyOf(voters);
        if (voters.isEmpty()) {
            throw new IllegalArgumentException("a configuration needs at least one voter");
        }
    }
}
