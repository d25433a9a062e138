package dev.praetor.envoy.outbound;

import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.common.Routes;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.Protocols;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The network filter that forwards connections to an upstream.
 *
 * @param statName names the filter's metrics, after the prefix
 * @param routeName names its route configuration, if the protocol is HTTP
 * @param cluster the cluster that gets all traffic; empty if the routes come over RDS
 */
record UpstreamFilter(
        String statPrefix,
        String statName,
        String protocol,
        String routeName,
        String cluster,
        @Nullable Duration fetchTimeout) {

    static UpstreamFilter tcp(String statName, String cluster) {
        return toCluster(statName, "tcp", "", cluster);
    }

    static UpstreamFilter toCluster(String statName, String protocol, String routeName, String cluster) {
        return new UpstreamFilter("upstream.", statName, protocol, routeName, cluster, null);
    }

    static UpstreamFilter toPeer(String statName, String protocol, String routeName, String cluster) {
        return new UpstreamFilter("upstream_peered.", statName, protocol, routeName, cluster, null);
    }

    static UpstreamFilter withRds(String statName, String protocol, String routeName, @Nullable Duration fetchTimeout) {
        return new UpstreamFilter("upstream.", statName, protocol, routeName, "", fetchTimeout);
    }

    boolean usesRds() {
        return cluster.isEmpty();
    }

    Message filterChain(ListenerOptions options) {
        String stats = statPrefix + statName;
        Message filter = Protocols.isHttp(protocol)
                ? options.httpManager(stats, protocol, List.of(), routes())
                : options.tcpProxy(stats, cluster);
        return Message.of("filters", List.of(filter));
    }

    private Message routes() {
        return usesRds()
                ? Routes.rds(routeName, fetchTimeout)
                : Message.of(
                        "route_config", Routes.configuration(routeName, statName, List.of(Routes.toCluster(cluster))));
    }
}
