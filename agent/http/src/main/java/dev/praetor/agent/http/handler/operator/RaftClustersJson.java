package dev.praetor.agent.http.handler.operator;

import dev.praetor.model.operator.RaftCluster;
import dev.praetor.model.operator.RaftClusterCodec;
import dev.praetor.model.wire.JsonWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The field {@code RaftClusters} of the autopilot responses. It is present only when the servers are split. */
final class RaftClustersJson {

    private RaftClustersJson() {}

    static void write(@Nullable List<RaftCluster> clusters, JsonWriter out) {
        if (clusters != null) {
            out.key("RaftClusters");
            out.list(clusters, RaftClusterCodec.INSTANCE);
        }
    }
}
