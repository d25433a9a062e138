package dev.praetor.envoy.bootstrap;

import dev.praetor.envoy.common.AccessLogs;
import dev.praetor.envoy.common.HttpProtocols;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.EnvoyJson;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.central.EscapeHatch;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Builds Envoy's bootstrap. Field names mix snake case and camel case exactly as in Consul's output, because users
 * post-process it with scripts.
 */
public final class Bootstrap {
    static final String AGENT_CLUSTER = "local_agent";
    private static final Message ADS = Message.of("ads", Message.EMPTY)
            .with("initial_fetch_timeout", Duration.ZERO)
            .with("resource_api_version", "V3");

    /** Intentions and routes can compile to larger regular expressions than Envoy allows by default. */
    private static final Message RUNTIME_LAYER =
            Message.of("name", "base").with("static_layer", Map.of("re2.max_program_size.error_level", 1 << 20));

    private Bootstrap() {}

    /**
     * Returns the bootstrap as JSON, which includes the ACL token.
     *
     * @param proxyConfig the proxy's {@code Config}
     * @param environment the variables that StatsD URLs may refer to
     * @throws UnavailableException if a setting is invalid
     * @throws EncodingException if a setting holds invalid JSON
     */
    public static String json(BootstrapOptions options, Map<String, ?> proxyConfig, Map<String, String> environment) {
        return EnvoyJson.write(tree(options, new BootstrapConfig(proxyConfig), environment));
    }

    static Message tree(BootstrapOptions options, BootstrapConfig config, Map<String, String> environment) {
        StaticResources resources = new StaticResources(config);
        resources.addAdminListeners(options);
        Message stats = Stats.configure(options, config, environment, resources);
        return stats.with("admin", admin(options))
                .with("node", node(options))
                .with("layered_runtime.layers", List.of(RUNTIME_LAYER))
                .with("static_resources", resources.build(agentCluster(options.agent())))
                .with("tracing", config.object(EscapeHatch.TRACING))
                .with("dynamic_resources", dynamicResources(options.agent().token()));
    }

    private static Message admin(BootstrapOptions options) {
        List<Message> logs = AccessLogs.forAdmin(options.accessLogs());
        Message file = ListenerOptions.filter(
                "envoy.access_loggers.file",
                Message.any("envoy.extensions.access_loggers.file.v3.FileAccessLog")
                        .with("path", options.adminLogPath()));
        return Message.of("address", options.admin().address())
                .with("access_log", logs.isEmpty() ? List.of(file) : logs);
    }

    private static Message node(BootstrapOptions options) {
        return Message.of("cluster", options.cluster())
                .with("id", options.proxyId())
                .with("metadata.namespace", "default")
                .with("metadata.partition", "default")
                .withIf(!options.nodeName().isEmpty(), "metadata.node_name", options.nodeName());
    }

    private static Message agentCluster(BootstrapOptions.Agent agent) {
        Message cluster = HttpProtocols.useHttp2(StaticResources.cluster(AGENT_CLUSTER, agent.address()))
                .with("connect_timeout", Duration.ofSeconds(1))
                .with("ignore_health_on_host_removal", false);
        String ca = agent.caPem();
        if (ca == null) {
            return cluster;
        }
        Message tls = Message.any("envoy.extensions.transport_sockets.tls.v3.UpstreamTlsContext")
                // As a client, Envoy offers only TLS 1.2 by default.
                .with("common_tls_context.tls_params.tls_maximum_protocol_version", "TLSv1_3")
                .withIf(!ca.isEmpty(), "common_tls_context.validation_context.trusted_ca.inline_string", ca);
        return cluster.with("transport_socket", ListenerOptions.filter("tls", tls));
    }

    private static Message dynamicResources(String token) {
        Message service = Message.of("envoy_grpc.cluster_name", AGENT_CLUSTER)
                .with(
                        "initial_metadata",
                        List.of(Message.of("key", "x-consul-token").with("value", token)));
        return Message.of("lds_config", ADS)
                .with("cds_config", ADS)
                .with("ads_config.api_type", "DELTA_GRPC")
                .with("ads_config.transport_api_version", "V3")
                .with("ads_config.grpc_services", service);
    }
}
