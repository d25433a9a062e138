package dev.praetor.model.operator;

import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Autopilot's view of the cluster.
 *
 * @param servers keyed by ID
 * @param leader the leader's ID, or empty
 * @param voters the IDs of the voters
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
