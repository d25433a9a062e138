package dev.praetor.envoy.inbound;

import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.common.LocalCluster;
import dev.praetor.envoy.common.MeshEntry;
import dev.praetor.envoy.common.Routes;
import dev.praetor.envoy.rbac.Authorization;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.ListenerBody;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.entry.MeshConfigEntry;
import dev.praetor.model.config.entry.MeshDirectionalHTTPConfig;
import dev.praetor.model.config.entry.MeshHTTPConfig;
import dev.praetor.model.config.entry.RequestNormalizationMeshConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The body of the listener that accepts mesh traffic. It is unavailable until the certificates and the intentions have
 * loaded, so that a proxy never accepts connections that it cannot authorize.
 *
 * @param maxConnections 0 for no limit
 * @param plaintextPort the original destination port of connections that need no mutual TLS, or 0
 */
record PublicListener(
        InboundSecurity security,
        ListenerOptions options,
        @Nullable Duration requestTimeout,
        @Nullable Duration idleTimeout,
        int maxConnections,
        String balance,
        int plaintextPort)
        implements Derived<ListenerBody> {
    static final String NAME = "public_listener";

    private static final Message ORIGINAL_DESTINATION = ListenerOptions.filter(
            "envoy.filters.listener.original_dst",
            Message.any("envoy.extensions.filters.listener.original_dst.v3.OriginalDst"));

    @Override
    public ListenerBody compute(Reader reader) {
        Authorization authorization = security.authorization(reader);
        List<Message> filters = new ArrayList<>();
        if (maxConnections > 0) {
            filters.add(connectionLimit());
        }
        if (security.http()) {
            filters.add(httpManager(reader, authorization));
        } else {
            filters.add(authorization.networkFilter());
            filters.add(options.tcpProxy(NAME, LocalCluster.LOCAL_APP));
        }
        Message mutualTls = Message.of("filters", filters)
                .with("transport_socket", security.transportSocket(reader, authorization));
        Message listener = options.listener(Inbound.DIRECTION, balance);
        return ListenerBody.of(
                plaintextPort > 0
                        ? listener.with("filter_chains", List.of(mutualTls, plaintextChain()))
                                .with("listener_filters", List.of(ORIGINAL_DESTINATION))
                        : listener.with("filter_chains", List.of(mutualTls)));
    }

    private Message connectionLimit() {
        return ListenerOptions.filter(
                "envoy.filters.network.connection_limit",
                Message.any("envoy.extensions.filters.network.connection_limit.v3.ConnectionLimit")
                        .with("stat_prefix", "inbound_connection_limit")
                        .with("max_connections", maxConnections));
    }

    private Message plaintextChain() {
        return Message.of("filter_chain_match.destination_port", plaintextPort)
                .with("filters", List.of(options.tcpProxy("permissive_" + NAME, LocalCluster.LOCAL_APP)));
    }

    private Message httpManager(Reader reader, Authorization authorization) {
        Optional<MeshHTTPConfig> mesh = MeshEntry.read(reader).map(MeshConfigEntry::http);
        Message route = Routes.toCluster(LocalCluster.LOCAL_APP)
                .with("route.timeout", requestTimeout)
                .with("route.idle_timeout", idleTimeout);
        Message fields = mesh.map(MeshHTTPConfig::incoming)
                .map(MeshDirectionalHTTPConfig::requestNormalization)
                .map(PublicListener::normalization)
                .orElseGet(() -> Message.of("normalize_path", true))
                .with("route_config", Routes.configuration(NAME, NAME, List.of(route)));
        List<Message> filters = new ArrayList<>(authorization.httpFilters());
        boolean sanitize =
                mesh.map(MeshHTTPConfig::sanitizeXForwardedClientCert).orElse(false);
        if (!sanitize && !security.protocol().equals("grpc")) {
            fields = fields.withAll(ClientIdentity.FORWARDING);
            filters.add(ClientIdentity.METADATA_FILTER);
        }
        return options.httpManager(NAME, security.protocol(), filters, fields);
    }

    private static Message normalization(RequestNormalizationMeshConfig config) {
        String slashes = config.pathWithEscapedSlashesAction();
        String underscores = config.headersWithUnderscoresAction();
        return Message.of("merge_slashes", config.mergeSlashes())
                .withIf(!config.insecureDisablePathNormalization(), "normalize_path", true)
                .withIf(!slashes.isEmpty(), "path_with_escaped_slashes_action", slashes)
                .withIf(
                        !underscores.isEmpty(),
                        "common_http_protocol_options.headers_with_underscores_action",
                        underscores);
    }
}
