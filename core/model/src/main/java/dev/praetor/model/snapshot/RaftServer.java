package dev.praetor.model.snapshot;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.GoType;
import dev.praetor.model.wire.Key;

/**
 * A server in the cluster when a snapshot was taken.
 *
 * @param suffrage 0 for a voter, 1 for a non-voter
 */
@GoStruct("raft.Server")
public record RaftServer(
        @GoType("raft.ServerSuffrage") long suffrage,
        @GoType("raft.ServerID") @Key("ID") String id,
        @GoType("raft.ServerAddress") String address) {}
