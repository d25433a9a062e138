package dev.praetor.envoy.common;

import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.catalog.ConnectProxyConfig;
import dev.praetor.model.config.Protocols;
import java.time.Duration;
import java.util.List;

/**
 * A cluster for the application behind a proxy.
 *
 * @param maxConnections 0 for Envoy's default
 */
public record LocalCluster(String name, Message address, String protocol, Duration connectTimeout, int maxConnections)
        implements ResourceKey {

    public static final String LOCAL_APP = "local_app";

    /** Returns a cluster for one of the application's ports, or for its Unix socket if it has one. */
    public static LocalCluster of(String name, Proxy proxy, ProxySettings settings, int port, String protocol) {
        ConnectProxyConfig config = proxy.config();
        String loopback = proxy.ipv6() ? Addresses.IPV6_LOOPBACK : Addresses.LOOPBACK;
        String host = config.localServiceAddress().isEmpty() ? loopback : config.localServiceAddress();
        Message address = config.localServiceSocketPath().isEmpty()
                ? Addresses.socket(host, port)
                : Addresses.pipe(config.localServiceSocketPath(), 0);
        return new LocalCluster(
                name, address, protocol, settings.localConnectTimeout(), settings.maxInboundConnections());
    }

    /** An agent that binds IPv6 defaults to {@code ::1}, although its applications may listen only on IPv4. */
    private List<Message> alternatives() {
        return address.string("socket_address.address").equals(Addresses.IPV6_LOOPBACK)
                ? List.of(address.with("socket_address.address", Addresses.LOOPBACK))
                : List.of();
    }

    @Override
    public ResourceType type() {
        return ResourceType.CLUSTER;
    }

    @Override
    public Resource compute(Reader reader) {
        Message cluster = Addresses.cluster(name, address, alternatives())
                .with("type", "STATIC")
                .with("connect_timeout", connectTimeout)
                .withIf(
                        maxConnections > 0,
                        "circuit_breakers.thresholds",
                        List.of(Message.of("max_connections", maxConnections)));
        return Resource.of(this, Protocols.isHttp2(protocol) ? HttpProtocols.useDownstreamVersion(cluster) : cluster);
    }
}
