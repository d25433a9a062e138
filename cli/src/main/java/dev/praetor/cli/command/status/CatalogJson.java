package dev.praetor.cli.command.status;

import dev.praetor.cli.format.Fields;
import dev.praetor.model.catalog.OtherRole;
import dev.praetor.model.verdict.CatalogHealth;
import dev.praetor.model.verdict.CatalogHealth.Instance;
import dev.praetor.model.verdict.CatalogHealth.Service;
import dev.praetor.model.verdict.FailingCheck;
import dev.praetor.model.verdict.HealthState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Converts the responses of the catalog's endpoints, whether from Praetor or Consul. Pure. */
final class CatalogJson {
    private CatalogJson() {}

    /** Reads the responses of {@code /v1/health/service}, which is not empty, and {@code /v1/health/connect}. */
    static CatalogHealth ofService(
            String name, List<Map<String, @Nullable Object>> entries, List<Map<String, @Nullable Object>> proxies) {
        return CatalogHealth.ofService(
                name,
                entries.stream().map(CatalogJson::fromEntry).toList(),
                proxies.stream().map(CatalogJson::fromEntry).toList());
    }

    /** Joins the response of {@code /v1/internal/ui/services} with the checks that are not passing. */
    static CatalogHealth ofDatacenter(
            List<Map<String, @Nullable Object>> summaries, List<Map<String, @Nullable Object>> checks) {
        List<FailingCheck> all = failing(checks);
        FailingChecks failing = new FailingChecks(all);
        return CatalogHealth.ofDatacenter(
                summaries.stream().map(summary -> fromSummary(summary, failing)).toList(), all);
    }

    private static List<FailingCheck> failing(@Nullable Object checks) {
        return Fields.objects(checks).stream()
                .map(CatalogJson::fromCheck)
                .filter(check -> check.state() != HealthState.PASSING)
                .toList();
    }

    private static FailingCheck fromCheck(Map<String, @Nullable Object> check) {
        String id = Fields.text(check, "CheckID");
        String output = Fields.text(check, "Output");
        return new FailingCheck(
                Fields.text(check, "Node"),
                id,
                Fields.text(check, "ServiceID"),
                Fields.text(check, "ServiceName"),
                Fields.text(check, "Type"),
                FailingCheck.stateOf(
                        id,
                        Fields.text(check, "Status"),
                        Fields.flag(check, "OtherRole") || OtherRole.isReportedBy(output)),
                output,
                Fields.text(check, "Notes"),
                Long.parseUnsignedLong(Fields.number(check, "CreateIndex")));
    }

    private static Instance fromEntry(Map<String, @Nullable Object> entry) {
        String node = Fields.text(Fields.object(entry.get("Node")), "Node");
        Map<String, @Nullable Object> service = Fields.object(entry.get("Service"));
        Map<String, @Nullable Object> proxy = Fields.object(service.get("Proxy"));
        return new Instance(
                new CatalogHealth.Key("", Fields.text(service, "Service"), node, Fields.text(service, "ID")),
                new CatalogHealth.Key(
                        "",
                        Fields.text(proxy, "DestinationServiceName"),
                        node,
                        Fields.text(proxy, "DestinationServiceID")),
                failing(entry.get("Checks")));
    }

    private static Service fromSummary(Map<String, @Nullable Object> summary, FailingChecks failing) {
        String name = Fields.text(summary, "Name");
        String peer = Fields.text(summary, "PeerName");
        int count = Fields.count(summary, "InstanceCount");
        List<Instance> instances = new ArrayList<>();
        for (Map<String, @Nullable Object> listed : Fields.objects(summary.get("Instances"))) {
            String node = Fields.text(listed, "Node");
            instances.add(new Instance(
                    new CatalogHealth.Key(peer, name, node, Fields.text(listed, "ID")),
                    new CatalogHealth.Key(
                            peer, Fields.text(listed, "Destination"), node, Fields.text(listed, "DestinationID")),
                    failing(listed.get("Failing")).stream()
                            .map(check -> peer.isEmpty()
                                    ? failing.byId.getOrDefault(List.of(node, check.id()), check)
                                    : check)
                            .toList()));
        }
        if (instances.isEmpty() && peer.isEmpty()) {
            instances.addAll(infer(name, Fields.strings(summary, "Nodes"), count, failing));
        }
        return new Service(name, peer, Fields.text(summary, "Kind").equals("connect-proxy"), count, instances);
    }

    /**
     * Finds the failing instances for Consul, whose summary names only their nodes. A failing node counts as one
     * instance, unless checks name more or all of the service's nodes fail.
     */
    private static List<Instance> infer(String service, List<String> nodes, int count, FailingChecks failing) {
        Map<CatalogHealth.Key, List<FailingCheck>> found = new LinkedHashMap<>();
        Set<String> named = new HashSet<>();
        for (FailingCheck check : failing.byService.getOrDefault(service, List.of())) {
            named.add(check.node());
            found.computeIfAbsent(
                            new CatalogHealth.Key("", service, check.node(), check.serviceId()),
                            _ -> new ArrayList<>(failing.ofNode(check.node())))
                    .add(check);
        }
        for (String node : nodes) {
            if (!named.contains(node) && !failing.ofNode(node).isEmpty()) {
                found.put(new CatalogHealth.Key("", service, node, ""), failing.ofNode(node));
            }
        }
        CatalogHealth.Key none = new CatalogHealth.Key("", "", "", "");
        List<Instance> instances = new ArrayList<>();
        found.forEach((key, checks) -> instances.add(new Instance(key, none, checks)));
        if (!nodes.isEmpty() && failing.byNode.keySet().containsAll(nodes) && instances.size() < count) {
            Instance unnamed = new Instance(
                    new CatalogHealth.Key("", service, nodes.getFirst(), ""), none, failing.ofNode(nodes.getFirst()));
            instances.addAll(Collections.nCopies(count - instances.size(), unnamed));
        }
        return instances;
    }

    private static final class FailingChecks {
        final Map<List<String>, FailingCheck> byId = new HashMap<>();
        final Map<String, List<FailingCheck>> byService = new HashMap<>();

        /** Only the nodes' own checks. */
        final Map<String, List<FailingCheck>> byNode = new HashMap<>();

        FailingChecks(List<FailingCheck> checks) {
            for (FailingCheck check : checks) {
                byId.put(List.of(check.node(), check.id()), check);
                if (check.serviceId().isEmpty()) {
                    byNode.computeIfAbsent(check.node(), _ -> new ArrayList<>()).add(check);
                } else {
                    byService
                            .computeIfAbsent(check.service(), _ -> new ArrayList<>())
                            .add(check);
                }
            }
        }

        List<FailingCheck> ofNode(String node) {
            return byNode.getOrDefault(node, List.of());
        }
    }
}
