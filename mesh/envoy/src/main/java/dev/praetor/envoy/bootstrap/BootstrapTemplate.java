package dev.praetor.envoy.bootstrap;

import dev.praetor.envoy.common.AccessLogs;
import dev.praetor.envoy.type.EnvoyJson;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.central.EscapeHatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A user's Go template that replaces the generated bootstrap.
 *
 * @param fields the template's data under Consul's names, which includes the ACL token
 */
public record BootstrapTemplate(String text, Map<String, Object> fields) {
    public static final String KEY = EscapeHatch.BOOTSTRAP_TEMPLATE.key();

    /** Returns the proxy's template, if it has one. The parameters and errors are those of {@link Bootstrap#json}. */
    public static Optional<BootstrapTemplate> find(
            BootstrapOptions options, Map<String, ?> proxyConfig, Map<String, String> environment) {
        BootstrapConfig config = new BootstrapConfig(proxyConfig);
        if (config.string(KEY).isEmpty()) {
            return Optional.empty();
        }
        Map<String, Object> fields = new HashMap<>();
        addProxy(fields, options);
        addAgent(fields, options.agent());
        addFragments(fields, Bootstrap.tree(options, config, environment));
        return Optional.of(new BootstrapTemplate(config.string(KEY), Map.copyOf(fields)));
    }

    private static void addProxy(Map<String, Object> fields, BootstrapOptions options) {
        fields.put("ProxyCluster", escaped(options.cluster()));
        fields.put("ProxySourceService", escaped(options.service()));
        fields.put("ProxyID", escaped(options.proxyId()));
        fields.put("NodeName", escaped(options.nodeName()));
        fields.put("Datacenter", options.datacenter());
        fields.put("Namespace", "");
        fields.put("Partition", "");
        fields.put("AdminBindAddress", options.admin().host());
        fields.put("AdminBindPort", Integer.toString(options.admin().port()));
        fields.put("AdminAccessLogPath", options.adminLogPath());
        fields.put("AdminAccessLogConfig", AccessLogs.adminJson(options.accessLogs()));
        BootstrapOptions.Prometheus prometheus = options.prometheus();
        fields.put("PrometheusScrapePath", prometheus.scrapePath());
        fields.put(
                "PrometheusBackendPort",
                prometheus.backendPort() == 0 ? "" : Integer.toString(prometheus.backendPort()));
        fields.put("PrometheusCertFile", prometheus.certificateFile());
        fields.put("PrometheusKeyFile", prometheus.keyFile());
    }

    private static void addAgent(Map<String, Object> fields, BootstrapOptions.Agent agent) {
        Message socket = agent.address().message("socket_address");
        fields.put("LocalAgentClusterName", Bootstrap.AGENT_CLUSTER);
        fields.put("AgentAddress", socket.string("address"));
        fields.put("AgentPort", Objects.toString(socket.get("port_value"), ""));
        fields.put("AgentSocket", agent.address().string("pipe.path"));
        fields.put("AgentTLS", agent.caPem() != null);
        // Templates place it inside a JSON string.
        fields.put(
                "AgentCAPEM",
                Objects.requireNonNullElse(agent.caPem(), "").replace("\r", "").replace("\n", "\\n"));
        fields.put("Token", agent.token());
    }

    /** Adds the parts of the generated bootstrap that the other {@code envoy_*} keys control. */
    private static void addFragments(Map<String, Object> fields, Message bootstrap) {
        Message resources = bootstrap.message("static_resources");
        // The first cluster is the agent's, which the template defines itself.
        fields.put("StaticClustersJSON", elements(resources.get("clusters"), 1));
        fields.put("StaticListenersJSON", elements(resources.get("listeners"), 0));
        fields.put("StaticSecretsJSON", ""); // The listeners contain their certificates.
        fields.put("StatsSinksJSON", elements(bootstrap.get("stats_sinks"), 0));
        fields.put("StatsConfigJSON", object(bootstrap.get("stats_config")));
        fields.put("StatsFlushInterval", escaped(bootstrap.string("stats_flush_interval")));
        fields.put("TracingConfigJSON", object(bootstrap.get("tracing")));
    }

    /**
     * Templates place these values inside JSON strings. They can be registered without {@code mesh:write}, so a quote
     * in one must not add raw configuration.
     */
    private static String escaped(String text) {
        String quoted = EnvoyJson.write(text).strip();
        return quoted.substring(1, quoted.length() - 1);
    }

    private static String elements(@Nullable Object value, int skip) {
        return value instanceof List<?> list
                ? list.stream().skip(skip).map(EnvoyJson::write).collect(Collectors.joining(",\n"))
                : "";
    }

    private static String object(@Nullable Object value) {
        return value == null ? "" : EnvoyJson.write(value);
    }

    @Override
    public String toString() {
        return "BootstrapTemplate[" + text.length() + " characters]";
    }
}
