package dev.praetor.envoy.input;

import dev.praetor.model.catalog.ConnectProxyConfig;
import dev.praetor.model.catalog.NodeService;

/**
 * A proxy's registration.
 *
 * @param kind the service kind, such as {@code connect-proxy}
 * @param address the registered address, which may be empty
 * @param config with proxy defaults and service defaults merged
 */
public record Proxy(String kind, String id, String datacenter, String address, int port, ConnectProxyConfig config) {

    public static Proxy of(NodeService merged, String datacenter) {
        return new Proxy(merged.kind(), merged.id(), datacenter, merged.address(), merged.port(), merged.proxy());
    }

    /** Returns the name of the service behind the proxy. */
    public String service() {
        return config.destinationServiceName();
    }

    public boolean transparent() {
        return config.mode().equals("transparent");
    }
}
