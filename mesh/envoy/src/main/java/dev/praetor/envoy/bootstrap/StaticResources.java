package dev.praetor.envoy.bootstrap;

import dev.praetor.envoy.common.Addresses;
import dev.praetor.envoy.common.Authority;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.common.Routes;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.central.EscapeHatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Collects the clusters and listeners of a bootstrap. Used by one thread. */
final class StaticResources {
    private static final String ADMIN_CLUSTER = "self_admin";
    private static final String HTTP_OPTIONS = "envoy.extensions.upstreams.http.v3.HttpProtocolOptions";

    private final BootstrapConfig config;
    private final Map<String, Message> clusters = new LinkedHashMap<>();
    private final List<Object> listeners = new ArrayList<>();

    StaticResources(BootstrapConfig config) {
        this.config = config;
        listeners.addAll(config.objects(EscapeHatch.STATIC_LISTENERS));
    }

    static Message cluster(String name, Message address) {
        Message endpoints = Message.of("lbEndpoints", List.of(Message.of("endpoint.address", address)));
        return Message.of("name", name)
                .with("type", "STATIC")
                .with("loadAssignment", Message.of("clusterName", name).with("endpoints", List.of(endpoints)));
    }

    void addCluster(Message cluster) {
        clusters.put(cluster.string("name"), cluster);
    }

    /** Adds the listeners that each publish one path of the admin interface. */
    void addAdminListeners(BootstrapOptions options) {
        Authority bound = options.admin();
        Authority admin = switch (bound.host()) {
            case "0.0.0.0" -> new Authority(Addresses.LOOPBACK, bound.port());
            case "::" -> new Authority(Addresses.IPV6_LOOPBACK, bound.port());
            default -> bound;
        };
        BootstrapOptions.Prometheus prometheus = options.prometheus();
        config.address("envoy_prometheus_bind_addr").ifPresent(address -> {
            String cluster = prometheus.backendPort() == 0
                    ? httpCluster(ADMIN_CLUSTER, admin)
                    : httpCluster("prometheus_backend", new Authority(Addresses.LOOPBACK, prometheus.backendPort()));
            Message route = route("path", prometheus.scrapePath(), cluster, "/stats/prometheus");
            addListener("envoy_prometheus_metrics", address, route, transportSocket(prometheus));
        });
        config.address("envoy_stats_bind_addr")
                .ifPresent(address -> addListener(
                        "envoy_metrics",
                        address,
                        route("prefix", "/stats", httpCluster(ADMIN_CLUSTER, admin), "/stats"),
                        null));
        Optional.ofNullable(options.ready())
                .or(() -> config.address("envoy_ready_bind_addr"))
                .ifPresent(address -> addListener(
                        "envoy_ready",
                        address,
                        route("path", "/ready", httpCluster(ADMIN_CLUSTER, admin), "/ready"),
                        null));
    }

    Message build(Message agentCluster) {
        List<Object> all = new ArrayList<>(List.of(agentCluster));
        all.addAll(config.objects(EscapeHatch.STATIC_CLUSTERS));
        all.addAll(clusters.values());
        return Message.of("clusters", all).withIf(!listeners.isEmpty(), "listeners", List.copyOf(listeners));
    }

    /** Adds a cluster and returns its name. */
    private String httpCluster(String name, Authority server) {
        Message http1 = Message.any(HTTP_OPTIONS).with("explicit_http_config.http_protocol_options", Message.EMPTY);
        addCluster(cluster(name, server.address())
                .with("connect_timeout", Duration.ofSeconds(5))
                .with("ignore_health_on_host_removal", false)
                .with("typed_extension_protocol_options", Map.of(HTTP_OPTIONS, http1)));
        return name;
    }

    private static Message route(String matchKind, String path, String cluster, String rewrite) {
        return Message.of("match." + matchKind, path)
                .with("route.cluster", cluster)
                .with("route.prefix_rewrite", rewrite);
    }

    private void addListener(String name, Authority address, Message route, @Nullable Message transportSocket) {
        Message notFound = Message.of("match", Routes.MATCH_ALL).with("direct_response.status", 404);
        Message router = Message.of("name", "envoy.filters.http.router")
                .with("typedConfig", Message.any("envoy.extensions.filters.http.router.v3.Router"));
        Message manager = Message.any(ListenerOptions.HTTP_MANAGER)
                .with("stat_prefix", name)
                .with("codec_type", "HTTP1")
                .with("route_config", Routes.configuration("self_admin_route", ADMIN_CLUSTER, List.of(route, notFound)))
                .with("http_filters", List.of(router));
        Message filter = Message.of("name", "envoy.filters.network.http_connection_manager")
                .with("typedConfig", manager);
        Message chain = Message.of("filters", List.of(filter)).with("transport_socket", transportSocket);
        Authority bound = address.host().isEmpty() ? new Authority("0.0.0.0", address.port()) : address;
        listeners.add(Message.of("name", name + "_listener")
                .with("address", bound.address())
                .with("filter_chains", List.of(chain)));
    }

    private static @Nullable Message transportSocket(BootstrapOptions.Prometheus prometheus) {
        if (prometheus.certificateFile().isEmpty()) {
            return null;
        }
        Message certificate = Message.of("certificate_chain.filename", prometheus.certificateFile())
                .with("private_key.filename", prometheus.keyFile());
        return ListenerOptions.filter(
                "tls",
                Message.any("envoy.extensions.transport_sockets.tls.v3.DownstreamTlsContext")
                        .with("common_tls_context.tls_certificates", List.of(certificate))
                        .with("common_tls_context.validation_context.trusted_ca.inline_string", prometheus.caPem()));
    }
}
