package dev.praetor.model.operator;

import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What autopilot knows of the servers.
 *
 * @param servers by ID
 * @param leader the ID of the leader, empty when there is none
 * @param voters the IDs of those that vote
 * @param raftClusters the Raft clusters in the LAN pool if there are several, otherwise {@code null}
 */
@GoStruct(value = "autopilot.State", nilFields = "Ext")
public record AutopilotState(
        boolean healthy,
        int failureTolerance,
        @Nullable Map<String, AutopilotServerState> servers,
        String leader,
        @Nullable List<String> voters,
        @Addition @Nullable List<RaftCluster> raftClusters) {}
