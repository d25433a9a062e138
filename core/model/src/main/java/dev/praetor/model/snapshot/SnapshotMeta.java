package dev.praetor.model.snapshot;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.GoType;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/**
 * The {@code meta.json} file of a snapshot (wire-rpc.md section 8.1).
 *
 * @param version 1
 * @param id {@code <term>-<index>-<milliseconds since 1970>}
 * @param index the index of the last applied command
 * @param term the leader's term
 * @param peers the server addresses, as a msgpack list
 * @param configuration the servers
 * @param configurationIndex the index of the last membership change
 * @param size the size of the state in bytes
 */
@GoStruct("raft.SnapshotMeta")
public record SnapshotMeta(
        @GoType("raft.SnapshotVersion") long version,
        @Key("ID") String id,
        @Unsigned long index,
        @Unsigned long term,
        @Nullable Bytes peers,
        RaftServers configuration,
        @Unsigned long configurationIndex,
        long size) {}
