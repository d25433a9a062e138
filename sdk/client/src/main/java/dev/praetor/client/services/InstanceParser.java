package dev.praetor.client.services;

import dev.praetor.client.CheckResult;
import dev.praetor.client.Health;
import dev.praetor.client.Instance;
import dev.praetor.client.InstanceHealth;
import dev.praetor.client.Lookup;
import dev.praetor.client.Node;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.json.Fields;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Parses the instances, nodes and checks in health and catalog responses. */
public final class InstanceParser {
    /** A fixed order, so that a reordered response does not count as a change. */
    private static final Comparator<InstanceHealth> ORDER = Comparator.comparing(
            InstanceHealth::instance,
            Comparator.comparing(Instance::host)
                    .thenComparingInt(Instance::port)
                    .thenComparing(Instance::id));

    private InstanceParser() {}

    static List<InstanceHealth> all(AgentResponse response) {
        return response.objects().stream()
                .map(InstanceParser::health)
                .sorted(ORDER)
                .toList();
    }

    /** Groups the instances of several services by service name. */
    static Map<String, List<InstanceHealth>> byService(AgentResponse response) {
        Map<String, List<InstanceHealth>> services = new HashMap<>();
        for (Fields entry : response.objects()) {
            services.computeIfAbsent(entry.object("Service").text("Service"), name -> new ArrayList<>())
                    .add(health(entry));
        }
        services.replaceAll(
                (name, instances) -> instances.stream().sorted(ORDER).toList());
        return services;
    }

    /**
     * Returns the instances that should receive traffic. Unless the lookup includes warnings, the agent has filtered
     * them, and returns failing ones only because of a protect threshold.
     */
    static List<Instance> healthy(AgentResponse response, Lookup lookup) {
        return response.objects().stream()
                .filter(entry -> weight(entry, Health.of(checks(entry))) > 0)
                .map(InstanceParser::health)
                .filter(each -> !lookup.includesWarning() || each.status().compareTo(Health.WARNING) <= 0)
                .sorted(ORDER)
                .map(InstanceHealth::instance)
                .toList();
    }

    /** Parses one element of a service health response. */
    public static InstanceHealth health(Fields entry) {
        Fields service = entry.object("Service");
        Node node = node(entry.object("Node"));
        List<CheckResult> checks = checks(entry);
        Instance instance = new Instance(
                service.text("ID"),
                service.text("Address").isEmpty() ? node.address() : service.text("Address"),
                (int) service.number("Port"),
                Set.copyOf(service.texts("Tags")),
                service.textMap("Meta"),
                Math.max(1, weight(entry, Health.of(checks))));
        return new InstanceHealth(instance, node, checks);
    }

    private static int weight(Fields entry, Health status) {
        Fields weights = entry.object("Service").object("Weights");
        return (int)
                (status == Health.WARNING && !weights.tree().isEmpty()
                        ? weights.number("Warning")
                        : Math.max(1, weights.number("Passing")));
    }

    static Node node(Fields node) {
        return new Node(node.text("Node"), node.text("Address"), node.text("Datacenter"), node.textMap("Meta"));
    }

    private static List<CheckResult> checks(Fields entry) {
        return entry.objects("Checks").stream()
                .map(InstanceParser::check)
                .sorted(Comparator.comparing(CheckResult::id))
                .toList();
    }

    /** Agents represent maintenance mode as a critical check with a reserved ID and the reason in its notes. */
    static CheckResult check(Fields check) {
        String id = check.text("CheckID");
        boolean maintenance = id.equals("_node_maintenance") || id.startsWith("_service_maintenance:");
        Health status = switch (check.text("Status")) {
            case "passing" -> Health.PASSING;
            case "warning" -> Health.WARNING;
            default -> maintenance ? Health.MAINTENANCE : Health.CRITICAL;
        };
        return new CheckResult(
                id, check.text("Name"), status, check.text(maintenance ? "Notes" : "Output"), check.text("ServiceID"));
    }
}
