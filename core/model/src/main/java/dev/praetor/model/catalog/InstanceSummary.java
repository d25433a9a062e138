package dev.praetor.model.catalog;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The parts of an instance that the web UI needs to compute the state of its service.
 *
 * @param failing its checks, and those of its node, that are not passing
 * @param destination for a proxy, the name of the service behind it
 * @param destinationId for a sidecar proxy, the ID of the instance behind it
 */
@GoStruct("InstanceSummary")
public record InstanceSummary(
        String node,
        @Key("ID") String id,
        @OmitEmpty @Nullable List<CheckSummary> failing,
        @OmitEmpty String destination,
        @OmitEmpty @Key("DestinationID") String destinationId) {

    /** Adds to each summary its failing instances, or all of them if the service has proxies to pair them with. */
    static List<ServiceSummary> addTo(List<ServiceSummary> summaries, List<CheckServiceNode> instances) {
        Set<String> proxied = summaries.stream()
                .filter(ServiceSummary::connectedWithProxy)
                .map(ServiceSummary::name)
                .collect(Collectors.toSet());
        Map<String, List<InstanceSummary>> byService = new HashMap<>();
        for (CheckServiceNode instance : instances) {
            Node node = instance.node();
            NodeService service = instance.service();
            if (node == null || service == null) {
                continue;
            }
            List<CheckSummary> failing = CheckSummary.failing(instance);
            if (!failing.isEmpty() || proxied.contains(service.service())) {
                byService
                        .computeIfAbsent(service.service(), _ -> new ArrayList<>())
                        .add(new InstanceSummary(
                                node.node(),
                                service.id(),
                                failing,
                                service.proxy().destinationServiceName(),
                                service.proxy().destinationServiceId()));
            }
        }
        return summaries.stream()
                .map(summary -> ServiceSummaryBuilder.from(summary)
                        .instances(byService.get(summary.name()))
                        .build())
                .toList();
    }
}
