package dev.praetor.model.catalog;

import dev.praetor.base.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Summarizes instances by service name, as Consul does (http-api.md row 153). A service that has only a proxy is listed
 * with no instances. Pure.
 */
public final class ServiceSummaries {

    private ServiceSummaries() {}

    /** Returns the summaries of the local services, and then those of each peer. */
    public static List<ServiceSummary> of(IndexedNodesWithGateways dump, boolean withInstances) {
        List<ServiceSummary> summaries =
                new ArrayList<>(of(Lists.orEmpty(dump.nodes()), Lists.orEmpty(dump.gateways()), withInstances));
        Map<String, List<CheckServiceNode>> byPeer = Lists.orEmpty(dump.importedNodes()).stream()
                .collect(Collectors.groupingBy(
                        instance -> Objects.requireNonNull(instance.node()).peerName(),
                        TreeMap::new,
                        Collectors.toList()));
        byPeer.forEach((peer, instances) -> of(instances, List.of(), withInstances)
                .forEach(summary -> summaries.add(
                        ServiceSummaryBuilder.from(summary).peerName(peer).build())));
        return summaries;
    }

    private static List<ServiceSummary> of(
            List<CheckServiceNode> instances, List<GatewayService> links, boolean withInstances) {
        List<ServiceSummary> summaries = of(instances, links);
        return withInstances ? InstanceSummary.addTo(summaries, instances) : summaries;
    }

    /** Returns the summaries, sorted by service name. */
    public static List<ServiceSummary> of(List<CheckServiceNode> instances) {
        return of(instances, List.of());
    }

    /** Returns the summaries with the links between gateways and services, sorted by service name. */
    public static List<ServiceSummary> of(List<CheckServiceNode> instances, List<GatewayService> links) {
        SortedMap<String, ServiceSummaryAccumulator> accumulators = accumulate(instances);
        for (GatewayService link : links) {
            ServiceSummaryAccumulator gateway = accumulators.get(link.gateway().name());
            if (gateway != null) {
                gateway.link(accumulators.get(link.service().name()));
            }
        }
        List<ServiceSummary> summaries = new ArrayList<>();
        accumulators.forEach((name, accumulator) -> summaries.add(accumulator.summary(name)));
        return summaries;
    }

    /** Returns the accumulated data of each service. */
    public static SortedMap<String, ServiceSummaryAccumulator> accumulate(List<CheckServiceNode> instances) {
        SortedMap<String, ServiceSummaryAccumulator> accumulators = new TreeMap<>();
        for (CheckServiceNode instance : instances) {
            Node node = instance.node();
            NodeService service = instance.service();
            if (node == null || service == null) {
                continue;
            }
            List<HealthCheck> checks = instance.checks() == null ? List.of() : instance.checks();
            accumulatorFor(accumulators, service.service()).add(node, service, checks);
            if (service.kind().equals(ServiceSummaryAccumulator.PROXY)) {
                accumulatorFor(accumulators, service.proxy().destinationServiceName())
                        .addProxy(service, checks);
            }
        }
        return accumulators;
    }

    private static ServiceSummaryAccumulator accumulatorFor(
            SortedMap<String, ServiceSummaryAccumulator> accumulators, String service) {
        return accumulators.computeIfAbsent(service, none -> new ServiceSummaryAccumulator());
    }
}
