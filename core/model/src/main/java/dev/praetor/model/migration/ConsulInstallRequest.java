package dev.praetor.model.migration;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/**
 * The fields that a standby reads from an InstallSnapshot request (wire-rpc.md section 10).
 *
 * @param id the node ID of Consul's leader
 */
@GoStruct("raft.InstallSnapshotRequest")
public record ConsulInstallRequest(
        @Key("ID") String id,
        @Unsigned long term,
        @Unsigned long lastLogIndex,
        @Unsigned long lastLogTerm,
        @Nullable Bytes configuration,
        long size) {}
