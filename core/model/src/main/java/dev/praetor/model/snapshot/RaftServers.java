package dev.praetor.model.snapshot;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The servers in the cluster when a snapshot was taken. */
@GoStruct("raft.Configuration")
public record RaftServers(@Nullable List<RaftServer> servers) {}
