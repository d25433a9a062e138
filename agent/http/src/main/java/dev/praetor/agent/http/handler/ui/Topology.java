package dev.praetor.agent.http.handler.ui;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.ServiceSummaries;
import dev.praetor.model.catalog.ServiceSummaryAccumulator;
import dev.praetor.model.catalog.Upstream;
import dev.praetor.model.mesh.IntentionDecision;
import dev.praetor.model.mesh.ServiceTopology;
import dev.praetor.state.table.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Computes the service topology for servers whose release lacks the mesh. It ignores intentions. A service
 * connects to its proxy's upstreams. A native service, or one with a transparent proxy, may connect to every service.
 * Remote upstreams are treated as the local service of the same name. Pure.
 */
final class Topology {

    private static final IntentionDecision ALLOWED = new IntentionDecision(true, false, "", false, true);
    private static final String QUERY = "prepared_query";
    private static final String SERVERS = "consul";

    private final SortedMap<String, ServiceSummaryAccumulator> accumulators;
    private final List<NodeService> proxies = new ArrayList<>();

    /**
     * @param instances all instances in the catalog
     */
    Topology(List<CheckServiceNode> instances) {
        accumulators = ServiceSummaries.accumulate(instances);
        for (CheckServiceNode instance : instances) {
            NodeService service = instance.service();
            if (service != null && service.kind().equals(ServiceSummaryAccumulator.PROXY)) {
                proxies.add(service);
            }
        }
    }

    /** Returns the upstreams and downstreams of a service or ingress gateway. */
    TopologySummary summarize(String service, boolean gateway) {
        ServiceSummaryAccumulator target = accumulators.getOrDefault(service, new ServiceSummaryAccumulator());
        SortedSet<String> upstreams = new TreeSet<>();
        if (!gateway && target.reachesAll()) {
            accumulators.forEach((name, accumulator) -> {
                if ((isOrdinary(name, accumulator) || accumulator.hasProxy()) && !Names.same(name, service)) {
                    upstreams.add(name);
                }
            });
        }
        SortedSet<String> downstreams = new TreeSet<>();
        accumulators.forEach((name, accumulator) -> {
            if (isOrdinary(name, accumulator) && accumulator.reachesAll() && !Names.same(name, service)) {
                downstreams.add(name);
            }
        });
        return new TopologySummary(
                gateway ? "" : "tcp",
                !gateway && target.isTransparent(),
                summaries(upstreams, upstreamsOf(service)),
                summaries(downstreams, downstreamsOf(service)),
                false);
    }

    private static boolean isOrdinary(String name, ServiceSummaryAccumulator accumulator) {
        return accumulator.hasInstances() && accumulator.kind().isEmpty() && !name.equals(SERVERS);
    }

    private SortedSet<String> upstreamsOf(String service) {
        SortedSet<String> names = new TreeSet<>();
        for (NodeService proxy : proxies) {
            if (Names.same(proxy.proxy().destinationServiceName(), service)) {
                upstreams(proxy).forEach(upstream -> names.add(upstream.destinationName()));
            }
        }
        return names;
    }

    private SortedSet<String> downstreamsOf(String service) {
        SortedSet<String> names = new TreeSet<>();
        for (NodeService proxy : proxies) {
            if (upstreams(proxy).stream().anyMatch(upstream -> Names.same(upstream.destinationName(), service))) {
                names.add(proxy.proxy().destinationServiceName());
            }
        }
        return names;
    }

    private static List<Upstream> upstreams(NodeService proxy) {
        List<Upstream> all = proxy.proxy().upstreams();
        return all == null
                ? List.of()
                : all.stream()
                        .filter(upstream -> !upstream.destinationType().equals(QUERY))
                        .toList();
    }

    private List<NeighborSummary> summaries(SortedSet<String> allowed, SortedSet<String> registered) {
        SortedSet<String> names = new TreeSet<>(allowed);
        names.addAll(registered);
        List<NeighborSummary> summaries = new ArrayList<>();
        for (Map.Entry<String, ServiceSummaryAccumulator> entry : accumulators.entrySet()) {
            String name = entry.getKey();
            if (names.contains(name) && !entry.getValue().kind().equals(ServiceSummaryAccumulator.PROXY)) {
                summaries.add(NeighborSummary.of(
                        entry.getValue().summary(name),
                        registered.contains(name) ? ServiceTopology.REGISTRATION : ServiceTopology.DEFAULT_ALLOW,
                        ALLOWED));
            }
        }
        return summaries;
    }
}
