package dev.praetor.envoy.inbound;

import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.common.LocalCluster;
import dev.praetor.envoy.common.Routes;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.ListenerBody;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.type.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
        List<Message> filters = new ArrayList<>();
        if (maxConnections > 0) {
            filters.add(connectionLimit());
        }
        filters.add(security.http() ? httpManager(reader) : options.tcpProxy(NAME, LocalCluster.LOCAL_APP));
        Message mutualTls = security.read(reader).apply(Message.of("filters", filters));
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

    private Message httpManager(Reader reader) {
        Message route = Routes.toCluster(LocalCluster.LOCAL_APP)
                .with("route.timeout", requestTimeout)
                .with("route.idle_timeout", idleTimeout);
        Message fields = Message.of("route_config", Routes.configuration(NAME, NAME, List.of(route)));
        return ClientIdentity.isSanitized(reader) || security.protocol().equals("grpc")
                ? options.httpManager(NAME, security.protocol(), List.of(), fields)
                : options.httpManager(
                        NAME,
                        security.protocol(),
                        List.of(ClientIdentity.METADATA_FILTER),
                        fields.withAll(ClientIdentity.FORWARDING));
    }
}
