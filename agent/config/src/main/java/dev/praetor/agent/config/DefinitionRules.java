package dev.praetor.agent.config;

import dev.praetor.agent.config.key.ServiceKeys;
import dev.praetor.agent.definition.ConfiguredDefinitions;
import dev.praetor.agent.definition.KindRules;
import dev.praetor.agent.definition.MetadataRules;
import dev.praetor.agent.definition.ServiceDefinition;
import dev.praetor.base.go.GoQuote;
import dev.praetor.check.CheckDefinition;
import dev.praetor.check.CheckRules;
import dev.praetor.check.CheckType;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Validates configured services and checks, with Consul's messages and order (config.md 10.1). Not thread-safe. */
final class DefinitionRules {

    private static final Set<String> PROXY_MODES = Set.of("", "direct", "transparent");
    private static final Set<String> GATEWAY_MODES = Set.of("", "none", "local", "remote");
    private static final int MAX_WEIGHT = 65_535;

    private final Settings settings;
    private final List<String> collected;

    DefinitionRules(Settings settings, List<String> collected) {
        this.settings = settings;
        this.collected = collected;
    }

    /** Collects the errors that are reported together with other errors. */
    void collect() {
        settings.get(ServiceKeys.CHECKS).forEach(this::collectCheck);
        settings.get(ServiceKeys.SERVICES).forEach(service -> collectService(service, false));
    }

    private void collectCheck(Map<String, Object> check) {
        String name = "check[" + text(check, "id") + "].";
        for (String key : List.of("interval", "timeout", "ttl", "deregister_critical_service_after")) {
            if (check.get(key) instanceof String raw) {
                CollectedRules.duration(name + key, raw, collected);
            }
        }
    }

    private void collectService(Map<String, Object> service, boolean sidecar) {
        String name = text(service, "name");
        ConfiguredDefinitions.checksOf(service).forEach(this::collectCheck);
        String meta = MetadataRules.serviceViolation(String.valueOf(service.get("kind")), strings(service.get("meta")));
        if (meta != null) {
            collected.add("invalid meta for service " + name + ": " + meta);
        }
        collectWeights(name, Settings.mapOf(service.get("weights")));
        boolean hasAddress = !text(service, "address").isEmpty()
                || number(service, "port", 0) != 0
                || (service.get("ports") instanceof List<?> ports && !ports.isEmpty());
        if (!text(service, "socket_path").isEmpty() && hasAddress) {
            collected.add("service " + name + " cannot have both socket path " + text(service, "socket_path")
                    + " and address/port");
        }
        collectProxy(Settings.mapOf(service.get("proxy")));
        Map<String, Object> connect = Settings.mapOf(service.get("connect"));
        if (!sidecar && connect.get("sidecar_service") instanceof Map<?, ?> raw) {
            Map<String, Object> nested = Settings.mapOf(raw);
            collectService(nested, true);
            if (!text(nested, "id").isEmpty()) {
                collected.add("sidecar_service can't specify an ID");
            }
            if (Settings.mapOf(nested.get("connect")).containsKey("sidecar_service")) {
                collected.add("sidecar_service can't have a nested sidecar_service");
            }
        }
    }

    private void collectWeights(String name, Map<String, Object> weights) {
        String violation = null;
        long passing = number(weights, "passing", 1);
        long warning = number(weights, "warning", 1);
        if (passing < 1) {
            violation = "Passing must be greater than 0";
        } else if (warning < 0) {
            violation = "Warning must be greater or equal than 0";
        } else if (passing > MAX_WEIGHT || warning > MAX_WEIGHT) {
            violation = "DNS Weight must be between 0 and 65535";
        }
        if (violation != null) {
            collected.add("Invalid weight definition for service " + name + ": " + violation);
        }
    }

    private void collectProxy(Map<String, Object> proxy) {
        if (proxy.get("upstreams") instanceof List<?> upstreams) {
            for (Object each : upstreams) {
                Map<String, Object> upstream = Settings.mapOf(each);
                collectGatewayMode(upstream);
                String mode = text(upstream, "local_bind_socket_mode");
                if (!mode.matches("0?[0-7]*")) {
                    collected.add("local_bind_socket_mode: invalid mode: " + mode);
                }
            }
        }
        collectGatewayMode(proxy);
        if (!PROXY_MODES.contains(text(proxy, "mode"))) {
            collected.add("Invalid Proxy Mode: " + GoQuote.quote(text(proxy, "mode")));
        }
    }

    private void collectGatewayMode(Map<String, Object> owner) {
        String mode = text(Settings.mapOf(owner.get("mesh_gateway")), "mode");
        if (!GATEWAY_MODES.contains(mode)) {
            collected.add("Invalid Mesh Gateway Mode: " + GoQuote.quote(mode));
        }
    }

    /** Checks the rules that are reported individually, after all other validation has passed. */
    void check() throws ConfigException {
        for (Map<String, Object> tree : settings.get(ServiceKeys.SERVICES)) {
            ServiceDefinition service = ConfiguredDefinitions.service(tree);
            String name = "service " + GoQuote.quote(service.name()) + ": ";
            for (CheckType check : service.allChecks()) {
                String violation = CheckRules.violation(check);
                if (violation != null) {
                    throw new ConfigException(name + "check " + GoQuote.quote(check.name()) + ": " + violation);
                }
            }
            List<String> violations = KindRules.violations(service);
            if (!violations.isEmpty()) {
                throw new ConfigException(name + Errors.list(violations));
            }
        }
        for (Map<String, Object> tree : settings.get(ServiceKeys.CHECKS)) {
            CheckDefinition check = ConfiguredDefinitions.check(tree);
            String violation = CheckRules.violation(check.type());
            if (violation != null) {
                throw new ConfigException("check " + GoQuote.quote(check.name()) + ": " + violation);
            }
        }
    }

    private static String text(Map<String, Object> object, String key) {
        return object.get(key) instanceof String text ? text : "";
    }

    private static long number(Map<String, Object> object, String key, long defaultValue) {
        return object.get(key) instanceof Long number ? number : defaultValue;
    }

    private static Map<String, String> strings(@Nullable Object map) {
        Map<String, String> strings = new TreeMap<>();
        Settings.mapOf(map).forEach((key, value) -> strings.put(key, String.valueOf(value)));
        return strings;
    }
}
