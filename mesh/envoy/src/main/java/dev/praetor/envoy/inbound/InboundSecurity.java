package dev.praetor.envoy.inbound;

import dev.praetor.base.Lists;
import dev.praetor.envoy.common.FilterChains;
import dev.praetor.envoy.common.MeshTls;
import dev.praetor.envoy.input.PeerBundle;
import dev.praetor.envoy.input.TrustDomain;
import dev.praetor.envoy.input.TrustedPeers;
import dev.praetor.envoy.rbac.Authorization;
import dev.praetor.envoy.rbac.CertificateGuard;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.Protocols;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Secures the filter chains that accept a service's mesh traffic. Sidecars, custom public listeners and terminating
 * gateways all get their mutual TLS, request normalization and intentions here, and only together.
 *
 * @param alpn the protocols that the TLS handshake offers
 */
public record InboundSecurity(MeshTls tls, String protocol, List<String> alpn) {
    /** The filters that may precede intentions, because they forward nothing and should see denied traffic too. */
    private static final Set<String> LEADING = Set.of(
            "envoy.extensions.filters.network.connection_limit.v3.ConnectionLimit",
            "envoy.extensions.filters.http.grpc_stats.v3.FilterConfig",
            "envoy.extensions.filters.http.grpc_http1_bridge.v3.Config");

    boolean http() {
        return Protocols.isHttp(protocol);
    }

    /**
     * Returns a function that secures a filter chain, whatever the chain specifies.
     *
     * @throws UnavailableException until the certificates and the intentions have loaded
     */
    public UnaryOperator<Message> read(Reader reader) {
        Authorization authorization = Authorization.read(reader, tls.service());
        List<PeerBundle> peers = TrustedPeers.of(reader, tls.service());
        List<Message> guard =
                peers.isEmpty() ? List.of() : List.of(CertificateGuard.forService(reader.get(new TrustDomain())));
        RequestNormalization normalization = RequestNormalization.read(reader);
        return chain -> {
            List<Message> filters = chain.messages("filters");
            boolean http = http() && !filters.isEmpty() && FilterChains.isHttpManager(filters.getLast());
            Message authorized = http
                    ? FilterChains.mapHttpManager(
                            chain, manager -> authorize(normalization.applyTo(manager), authorization))
                    : prepend(chain, "filters", List.of(authorization.networkFilter()));
            // A denied HTTP client completes the handshake, so that it gets a 403.
            Message socket = tls.downstreamSocket(reader, alpn, http ? List.of() : authorization.tcpClients(), peers);
            return prepend(authorized, "filters", guard).with("transport_socket", socket);
        };
    }

    private static Message authorize(Message manager, Authorization authorization) {
        // The manager drops the header before any filter runs. If intentions need it, a filter drops it after them.
        boolean dropLater = authorization.readsForwardedCertificate()
                && List.of("", "SANITIZE").contains(manager.string(ClientIdentity.MODE));
        Set<String> overridden =
                overriddenFilters(manager.message("route_config")).collect(Collectors.toSet());
        List<Message> filters = Lists.concat(
                        authorization.httpFilters(), dropLater ? List.of(ClientIdentity.REMOVAL_FILTER) : List.of())
                .stream()
                .map(filter -> renamed(filter, overridden, hasOpaqueRoutes(manager)))
                .toList();
        // An upgrade with its own filters skips those of the manager.
        List<Message> upgrades = manager.messages("upgrade_configs").stream()
                .map(upgrade -> upgrade.messages("filters").isEmpty() ? upgrade : prepend(upgrade, "filters", filters))
                .toList();
        return prepend(manager, "http_filters", filters)
                .with("upgrade_configs", upgrades)
                .withIf(dropLater, ClientIdentity.MODE, "FORWARD_ONLY");
    }

    /** Returns the names of the filters whose configuration a route table replaces at any level. */
    private static Stream<String> overriddenFilters(Message level) {
        Stream<String> own = level.get("typed_per_filter_config") instanceof Map<?, ?> overrides
                ? overrides.keySet().stream().map(String::valueOf)
                : Stream.empty();
        return Stream.concat(
                own,
                Stream.of("virtual_hosts", "routes", "route.weighted_clusters.clusters")
                        .flatMap(field -> level.messages(field).stream())
                        .flatMap(InboundSecurity::overriddenFilters));
    }

    /** Returns whether routes come from a file, another xDS server or a matcher tree, and so may override any filter. */
    private static boolean hasOpaqueRoutes(Message manager) {
        return (manager.get("rds") != null && manager.get("rds.config_source.ads") == null)
                || manager.get("scoped_routes") != null
                || manager.get("route_config.vhds") != null
                || manager.messages("route_config.virtual_hosts").stream()
                        .anyMatch(host -> host.get("matcher") != null);
    }

    private static Message renamed(Message filter, Set<String> taken, boolean always) {
        String name = (always ? "praetor." : "") + filter.string("name");
        while (taken.contains(name)) {
            name = "praetor." + name;
        }
        return filter.with("name", name);
    }

    private static Message prepend(Message owner, String field, List<Message> added) {
        List<Message> filters = new ArrayList<>(owner.messages(field));
        long leading = filters.stream()
                .takeWhile(filter ->
                        LEADING.contains(filter.message("typed_config").type()))
                .count();
        filters.addAll((int) leading, added);
        return owner.with(field, filters);
    }
}
