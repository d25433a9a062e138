package dev.praetor.cli.command;

import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.OptionalRequest;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.catalog.HealthCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Warns if a drain has left a service without a passing instance. It reads the catalog after the drain, so it can neither
 * delay nor fail one, and it sees concurrent drains. It says nothing about a service whose instances ACLs may hide.
 *
 * @param datacenter empty for the agent's own
 */
record LastPassing(ConsulClient agent, String datacenter) {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /**
     * @param node empty for the agent's own node
     * @param serviceId empty for the whole node
     */
    void warn(String node, String serviceId, Terminal terminal) {
        List<String> services = OptionalRequest.send(TIMEOUT, () -> Optional.of(find(node, serviceId)))
                .orElse(List.of());
        if (!services.isEmpty()) {
            terminal.error()
                    .println("Warning: this leaves no passing instance of "
                            + services.stream().map(GoQuote::quote).collect(Collectors.joining(", ")) + ".");
        }
    }

    private List<String> find(String node, String serviceId) throws ClientException {
        List<String> found = new ArrayList<>();
        for (String service : servedBefore(node.isEmpty() ? ownNode() : node, serviceId)) {
            AgentResponse response = get(new Target("/v1/health/service/", service).with("passing", ""));
            // A protected service also lists failing instances.
            if (response.objects().stream().noneMatch(LastPassing::passes)
                    && AclFiltering.of(agent, response) == AclFiltering.NONE) {
                found.add(service);
            }
        }
        return found;
    }

    /** Takes the name from a maintenance check, because {@code /v1/agent/self} needs another permission. */
    private String ownNode() throws ClientException {
        return get(new Target("/v1/agent/checks")).object().values().stream()
                .map(Fields::object)
                .filter(check -> HealthCheck.isMaintenance(Fields.text(check, "CheckID")))
                .map(check -> Fields.text(check, "Node"))
                .findFirst()
                .orElseThrow(() -> new ClientException("no maintenance check is visible"));
    }

    /** Returns the services of the drained instances that discovery would otherwise return. */
    private Set<String> servedBefore(String node, String serviceId) throws ClientException {
        Map<String, @Nullable Object> found =
                get(new Target("/v1/internal/ui/node/", node)).object();
        Set<String> failing = Fields.objects(found.get("Checks")).stream()
                .filter(check -> Fields.text(check, "Status").equals(HealthCheck.CRITICAL)
                        && !HealthCheck.isMaintenance(Fields.text(check, "CheckID"))
                        && !Fields.text(check, "CheckID").startsWith(HealthCheck.SUSPICION))
                .map(check -> Fields.text(check, "ServiceID"))
                .collect(Collectors.toSet());
        return Fields.objects(found.get("Services")).stream()
                .filter(instance -> serviceId.isEmpty() || serviceId.equalsIgnoreCase(Fields.text(instance, "ID")))
                .filter(instance -> !failing.contains("") && !failing.contains(Fields.text(instance, "ID")))
                .map(instance -> Fields.text(instance, "Service"))
                // Agents find a drained server anyway.
                .filter(service -> !service.equals("consul"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean passes(Map<String, @Nullable Object> instance) {
        return Fields.objects(instance.get("Checks")).stream()
                .allMatch(check -> Fields.text(check, "Status").equals(HealthCheck.PASSING));
    }

    private AgentResponse get(Target target) throws ClientException {
        return agent.get(target.withIfSet("dc", datacenter));
    }
}
