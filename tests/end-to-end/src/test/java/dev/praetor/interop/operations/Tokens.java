package dev.praetor.interop.operations;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Creates and deletes tokens, each with only the permissions that its purpose needs. Owned by the test thread. */
final class Tokens {

    /** A token's purpose is this, the ID of a service instance, or a name under {@code acl.tokens}. */
    static final String OPERATOR = "operator";

    private final Machines machines;
    private final Map<String, JsonNode> current = new HashMap<>();

    Tokens(Machines machines) {
        this.machines = machines;
    }

    /** Creates a token, and returns an action that deletes its predecessor. */
    Runnable replace(String node, String purpose) {
        Api server = machines.api(Model.SERVER);
        JsonNode old = current.put(node + "/" + purpose, server.put("acl/token", grants(node, purpose)));
        return () -> {
            // A restore may have removed it already.
            if (old != null && server.get("acl/tokens").findValues("AccessorID").contains(old.path("AccessorID"))) {
                server.require("DELETE", "acl/token/" + old.path("AccessorID").asText(), new byte[0]);
            }
        };
    }

    String secret(String node, String purpose) {
        return requireNonNull(current.get(node + "/" + purpose), purpose)
                .path("SecretID")
                .asText();
    }

    /** Returns the secret for a step's {@code token} argument, or an empty string for no token. */
    String chosen(String node, String choice, String service) {
        return switch (choice) {
            case "service" -> secret(node, service);
            case OPERATOR -> secret(node, OPERATOR);
            default -> "";
        };
    }

    private static Map<String, ?> grants(String node, String purpose) {
        List<?> nodeIdentity = List.of(Map.of("NodeName", node, "Datacenter", "dc1"));
        return switch (purpose) {
            case OPERATOR -> Map.of("Policies", List.of(Map.of("Name", "global-management")));
            case "agent" -> Map.of("NodeIdentities", nodeIdentity);
            case "default", "config_file_service_registration" ->
                Map.of("NodeIdentities", nodeIdentity, "ServiceIdentities", identities(Service.NAMES));
            case "dns", "watch" -> Map.of("TemplatedPolicies", List.of(Map.of("TemplateName", "builtin/dns")));
            case "agent_recovery", "replication" -> Map.of();
            default -> Map.of("ServiceIdentities", identities(Service.namesOf(purpose)));
        };
    }

    private static List<?> identities(List<String> services) {
        return services.stream().map(name -> Map.of("ServiceName", name)).toList();
    }
}
