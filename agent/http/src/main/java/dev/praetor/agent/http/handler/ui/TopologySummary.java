package dev.praetor.agent.http.handler.ui;

import dev.praetor.base.Lists;
import dev.praetor.model.catalog.ServiceSummary;
import dev.praetor.model.catalog.ServiceSummaryAccumulator;
import dev.praetor.model.mesh.IndexedServiceTopology;
import dev.praetor.model.mesh.IntentionDecision;
import dev.praetor.model.mesh.IntentionDecisionCodec;
import dev.praetor.model.mesh.ServiceTopology;
import dev.praetor.model.mesh.ServiceTopologyCodec;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A service's upstreams and downstreams.
 *
 * @param protocol the protocol of the service, or of a gateway's listeners
 * @param upstreams sorted by name, with those that have only routing entries last
 * @param downstreams sorted by name
 */
@GoStruct("ServiceTopology")
record TopologySummary(
        String protocol,
        boolean transparentProxy,
        List<NeighborSummary> upstreams,
        List<NeighborSummary> downstreams,
        @Key("FilteredByACLs") boolean filteredByAcls) {

    private static final Set<String> HIDDEN_KINDS = Set.of(ServiceSummaryAccumulator.PROXY, "terminating-gateway");

    static TopologySummary of(IndexedServiceTopology response, String datacenter) {
        ServiceTopology topology = Objects.requireNonNullElse(response.serviceTopology(), ServiceTopologyCodec.ZERO)
                .summarized();
        return new TopologySummary(
                topology.metricsProtocol(),
                topology.transparentProxy(),
                neighbors(
                        topology.upstreamSummaries(),
                        topology.upstreamSources(),
                        topology.upstreamDecisions(),
                        datacenter),
                neighbors(
                        topology.downstreamSummaries(),
                        topology.downstreamSources(),
                        topology.downstreamDecisions(),
                        datacenter),
                response.filteredByAcls());
    }

    private static List<NeighborSummary> neighbors(
            @Nullable List<ServiceSummary> summaries,
            @Nullable Map<String, String> sources,
            @Nullable Map<String, IntentionDecision> decisions,
            String datacenter) {
        SortedMap<String, ServiceSummary> byName = new TreeMap<>();
        Lists.orEmpty(summaries).forEach(summary -> byName.put(summary.name(), summary));
        orEmpty(sources).forEach((name, source) -> {
            if (source.equals(ServiceTopology.ROUTING_CONFIG)) {
                byName.putIfAbsent(
                        name,
                        ServiceSummaryAccumulator.withoutInstances(datacenter).summary(name));
            }
        });
        return byName.values().stream()
                .filter(summary -> !HIDDEN_KINDS.contains(summary.kind()))
                .map(summary -> NeighborSummary.of(
                        summary,
                        orEmpty(sources).getOrDefault(summary.name(), ""),
                        orEmpty(decisions).getOrDefault(summary.name(), IntentionDecisionCodec.ZERO)))
                .sorted(Comparator.comparing(neighbor -> neighbor.source().equals(ServiceTopology.ROUTING_CONFIG)))
                .toList();
    }

    private static <V> Map<String, V> orEmpty(@Nullable Map<String, V> map) {
        return map == null ? Map.of() : map;
    }
}
