package dev.praetor.agent.openapi;

import dev.praetor.agent.http.handler.agent.MemberView;
import dev.praetor.model.catalog.Coord;
import dev.praetor.model.operator.RaftCluster;
import dev.praetor.model.wire.DurationString;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Describes the responses that have no generated codec. Their endpoints declare the class that writes them. */
final class HandwrittenJson {
    private HandwrittenJson() {}

    /** Returns the record that describes the output of a class, which is usually the class itself. */
    static Class<?> shapeOf(Class<?> type) {
        return switch (type.getSimpleName()) {
            case "Self" -> AgentSelf.class;
            case "HostReport" -> AgentHost.class;
            case "VersionInfo" -> AgentVersion.class;
            case "MetricsRead" -> AgentMetrics.class;
            case "AutopilotHealthJson" -> AutopilotHealth.class;
            case "AutopilotStateJson" -> AutopilotState.class;
            case "HistoryRecord" -> HistoryRecord.class;
            default -> type;
        };
    }

    record AgentSelf(
            AgentConfig config,
            Map<String, Object> debugConfig,
            @Nullable Coord coord,
            MemberView member,
            Map<String, Map<String, String>> stats,
            Map<String, String> meta,
            @Key("xDS") @OmitEmpty AgentXds xds) {}

    record AgentConfig(
            String datacenter,
            String primaryDatacenter,
            String nodeName,
            @Key("NodeID") String nodeId,
            String revision,
            boolean server,
            String version,
            String buildDate) {}

    record AgentXds(Map<String, List<String>> supportedProxies, int port, Map<String, Integer> ports) {}

    record AgentHost(
            Map<String, Double> memory,
            @Key("CPU") List<Map<String, Object>> cpu,
            Map<String, Object> host,
            Map<String, Object> disk,
            long collectionTime,
            @Nullable List<String> errors) {}

    record AgentVersion(
            @Key("SHA") String sha,
            String buildDate,
            String humanVersion,
            @Key("FIPS") String fips) {}

    record AgentMetrics(
            String timestamp,
            List<MetricGauge> gauges,
            List<Object> points,
            List<MetricSample> counters,
            List<MetricSample> samples) {}

    record MetricGauge(String name, double value, Map<String, String> labels) {}

    record MetricSample(
            String name,
            long count,
            double rate,
            double sum,
            double min,
            double max,
            double mean,
            double stddev,
            Map<String, String> labels) {}

    record AutopilotHealth(
            boolean healthy,
            int failureTolerance,
            List<ServerHealth> servers,
            @OmitEmpty List<RaftCluster> raftClusters) {}

    record AutopilotState(
            boolean healthy,
            int failureTolerance,
            int optimisticFailureTolerance,
            Map<String, ServerState> servers,
            String leader,
            List<String> voters,
            @OmitEmpty List<String> readReplicas,
            @OmitEmpty Map<String, RedundancyZone> redundancyZones,
            @OmitEmpty List<RaftCluster> raftClusters) {}

    record Server(
            @Key("ID") String id,
            String name,
            String address,
            String version,
            @DurationString Duration lastContact,
            long lastTerm,
            long lastIndex,
            boolean healthy,
            Instant stableSince,
            @OmitEmpty List<String> missingFeatures) {}

    record ServerHealth(@Inline Server server, String serfStatus, boolean leader, boolean voter) {}

    record ServerState(
            @Inline Server server,
            String nodeStatus,
            @OmitEmpty String redundancyZone,
            boolean readReplica,
            String status,
            @Nullable Map<String, String> meta,
            String nodeType) {}

    record RedundancyZone(List<String> servers, List<String> voters, int failureTolerance) {}

    record HistoryRecord(
            long index,
            Instant time,
            String kind,
            String name,
            String node,
            @Key("ID") String id,
            String op,
            HistoryAuthor author,
            @Nullable Map<String, Object> before,
            @Nullable Map<String, Object> after,
            @Key("HadTTL") @OmitEmpty boolean hadTtl,
            @OmitEmpty int repeats,
            @OmitEmpty String repeatsSince) {}

    record HistoryAuthor(
            String cause,
            @Key("AccessorID") String accessorId,
            String description,
            String address,
            @OmitEmpty String node,
            @OmitEmpty String message) {}
}
