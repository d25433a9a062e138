package dev.praetor.model.migration;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fields that a standby reads from an AppendEntries request (wire-rpc.md section 10).
 *
 * @param id the node ID of Consul's leader
 */
@GoStruct("raft.AppendEntriesRequest")
public record ConsulAppendRequest(
        @Key("ID") String id,
        @Unsigned long term,
        @Unsigned long prevLogEntry,
        @Unsigned long prevLogTerm,
        @Nullable List<ConsulLogEntry> entries,
        @Unsigned long leaderCommitIndex) {}
