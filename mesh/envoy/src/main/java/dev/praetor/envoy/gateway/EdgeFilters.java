package dev.praetor.envoy.gateway;

import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.common.Routes;
import dev.praetor.envoy.inbound.RequestNormalization;
import dev.praetor.envoy.outbound.Chains;
import dev.praetor.envoy.outbound.Names;
import dev.praetor.envoy.resource.ListenerBody;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the network filters of ingress and API gateways. */
record EdgeFilters(
        ListenerOptions options,
        String datacenter,
        @Nullable Duration fetchTimeout,
        RequestNormalization normalization) {
    private static final String STAT_PREFIX = "ingress_upstream_";

    static EdgeFilters of(Gateway gateway) {
        return new EdgeFilters(
                gateway.options(),
                gateway.datacenter(),
                gateway.proxySettings().xdsFetchTimeout(),
                RequestNormalization.read(gateway.reader()));
    }

    /** Returns a filter chain that forwards connections to a service. */
    Message tcp(Reader reader, String service) {
        return tcpProxy(reader, service, "upstream." + Names.stats(service, datacenter));
    }

    /** Like {@link #tcp(Reader, String)}, with metrics that are named like those of {@link #http}. */
    Message tcp(Reader reader, String service, String statName) {
        return tcpProxy(reader, service, STAT_PREFIX + statName);
    }

    private Message tcpProxy(Reader reader, String service, String stats) {
        CompiledDiscoveryChain chain = reader.get(Gateway.chain(service, datacenter));
        String cluster = Names.cluster(
                chain, Chains.resolver(chain, Chains.defaultNode(chain)).target());
        return Message.of("filters", List.of(options.tcpProxy(stats, cluster)));
    }

    /** Returns a filter chain that routes requests. */
    Message http(String protocol, String statName, String routeName) {
        return http(protocol, statName, routeName, Message.EMPTY);
    }

    /** @param fields more fields of the HTTP connection manager */
    Message http(String protocol, String statName, String routeName, Message fields) {
        return Message.of(
                "filters",
                List.of(options.httpManager(
                        STAT_PREFIX + statName,
                        protocol,
                        List.of(),
                        normalization
                                .applyTo(Routes.rds(routeName, fetchTimeout))
                                .withAll(fields))));
    }

    ListenerBody listener(List<Message> chains, boolean inspectTls) {
        return ListenerBody.of(options.listener("OUTBOUND", "")
                .with("filter_chains", chains)
                .withIf(inspectTls, "listener_filters", SniListeners.INSPECTOR));
    }
}
