package dev.praetor.model.operator;

import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The health of the cluster.
 *
 * @param healthy whether all servers are healthy
 * @param failureTolerance how many servers can fail without losing quorum
 * @param raftClusters the Raft clusters in the LAN pool if there are several, otherwise {@code null}
 */
@GoStruct("AutopilotHealthReply")
public record AutopilotHealthReply(
        boolean healthy,
        int failureTolerance,
        @Nullable List<AutopilotServerHealth> servers,
        @Addition @Nullable List<RaftCluster> raftClusters) {}
