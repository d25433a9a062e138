package dev.praetor.envoy.gateway;

import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import java.util.List;

/** Builds the parts of listeners that choose a filter chain by the server name in the TLS handshake. */
final class SniListeners {
    static final List<Message> INSPECTOR = List.of(ListenerOptions.filter(
            "envoy.filters.listener.tls_inspector",
            Message.any("envoy.extensions.filters.listener.tls_inspector.v3.TlsInspector")));

    private static final Message SNI_CLUSTER = ListenerOptions.filter(
            "envoy.filters.network.sni_cluster",
            Message.any("envoy.extensions.filters.network.sni_cluster.v3.SniCluster"));

    private SniListeners() {}

    /** Restricts a filter chain to some server names; none to match any. */
    static Message matching(List<String> serverNames, Message chain) {
        return chain.withIf(!serverNames.isEmpty(), "filter_chain_match.server_names", serverNames);
    }

    /** Like {@link #matching}, for names that derive from a service's name and must not close the whole listener. */
    static Message matchingExactly(List<String> serverNames, Message chain) {
        if (serverNames.stream().anyMatch(name -> name.contains("*"))) {
            throw UnavailableException.failed("Envoy cannot match a server name that contains \"*\"");
        }
        return matching(serverNames, chain);
    }

    /** Returns a filter chain that forwards a connection, still encrypted, to the cluster with its server name. */
    static Message toNamedCluster(ListenerOptions options, String statPrefix) {
        return Message.of("filters", List.of(SNI_CLUSTER, options.tcpProxy(statPrefix, "")));
    }
}
