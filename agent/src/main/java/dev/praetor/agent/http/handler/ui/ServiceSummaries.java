package dev.praetor.agent.http.handler.ui;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Summarizes instances by service name, as Consul does (http-api.md row 153). A service that has only a proxy is listed
 * with no instances. Pure.
 */
final class ServiceSummaries {

    private ServiceSummaries() {}

    /** Returns the summaries, sorted by service name. */
    static List<ServiceSummary> of(List<CheckServiceNode> instances) {
        List<ServiceSummary> summaries = new ArrayList<>();
        sums(instances).forEach((name, sum) -> summaries.add(sum.summary(name)));
        return summaries;
    }

    /** Returns the accumulated data of each service. */
    static SortedMap<String, ServiceSummaryAccumulator> sums(List<CheckServiceNode> instances) {
        SortedMap<String, ServiceSummaryAccumulator> sums = new TreeMap<>();
        for (CheckServiceNode instance : instances) {
            Node node = instance.node();
            NodeService service = instance.service();
            if (node == null || service == null) {
                continue;
            }
            List<HealthCheck> checks = instance.checks() == null ? List.of() : instance.checks();
            sum(sums, service.service()).add(node, service, checks);
            if (service.kind().equals(ServiceSummaryAccumulator.PROXY)) {
                sum(sums, service.proxy().destinationServiceName()).addProxy(service, checks);
            }
        }
        return sums;
    }

    private static ServiceSummaryAccumulator sum(SortedMap<String, ServiceSummaryAccumulator> sums, String service) {
        return sums.computeIfAbsent(service, none -> new ServiceSummaryAccumulator());
    }
}
