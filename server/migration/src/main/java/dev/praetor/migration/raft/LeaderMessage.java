package dev.praetor.migration.raft;

import dev.praetor.model.migration.ConsulLogEntry;
import java.util.List;
import java.util.Set;

/** A request from Consul's leader to a non-voter. */
public sealed interface LeaderMessage {

    long term();

    String leaderId();

    /** Returns the IDs that any configuration in this message lists as voters. */
    Set<String> voters();

    /** An AppendEntries request, whose entries are contiguous and follow {@code prevIndex}. */
    record Entries(
            long term,
            String leaderId,
            long prevIndex,
            long prevTerm,
            List<ConsulLogEntry> entries,
            long commitIndex,
            Set<String> voters)
            implements LeaderMessage {
        public Entries {
            entries = List.copyOf(entries);
            voters = Set.copyOf(voters);
        }

        boolean isHeartbeat() {
            return prevIndex == 0 && entries.isEmpty();
        }
    }

    /**
     * An InstallSnapshot request.
     *
     * @param size the number of bytes that follow the request
     */
    record Snapshot(long term, String leaderId, long lastIndex, long lastTerm, long size, Set<String> voters)
            implements LeaderMessage {
        public Snapshot {
            voters = Set.copyOf(voters);
        }
    }
}
