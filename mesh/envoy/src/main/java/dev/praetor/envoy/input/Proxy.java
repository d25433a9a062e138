package dev.praetor.envoy.input;

import dev.praetor.base.go.GoAddress;
import dev.praetor.model.catalog.ConnectProxyConfig;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.ServiceAddress;
import java.util.List;
import java.util.Map;

/**
 * The registration of a sidecar or gateway.
 *
 * @param kind the service kind, such as {@code connect-proxy}
 * @param service the service whose identity the proxy has: a sidecar's destination, or a gateway's own name
 * @param address the registered address, which may be empty
 * @param taggedAddresses empty for a sidecar
 * @param exposesServers whether a mesh gateway carries WAN federation
 * @param config with proxy defaults and service defaults merged
 * @param ipv6 whether default addresses cover IPv6 as well as IPv4
 */
public record Proxy(
        String kind,
        String id,
        String service,
        String datacenter,
        String address,
        int port,
        Map<String, ServiceAddress> taggedAddresses,
        boolean exposesServers,
        ConnectProxyConfig config,
        boolean ipv6) {
    public static final String SIDECAR = "connect-proxy";
    public static final String API_GATEWAY = "api-gateway";
    public static final String INGRESS_GATEWAY = "ingress-gateway";
    public static final String MESH_GATEWAY = "mesh-gateway";
    public static final String TERMINATING_GATEWAY = "terminating-gateway";

    /** The service metadata key that is {@code 1} for a mesh gateway that carries WAN federation. */
    public static final String WAN_FEDERATION_KEY = "consul-wan-federation";

    /** How the agent that configures a proxy uses IPv6. */
    public enum AgentIpv6 {
        NONE,
        /** It binds IPv6, but other nodes reach it over IPv4. */
        BOUND,
        ADVERTISED
    }

    /** Returns a proxy of an agent without IPv6. */
    public static Proxy of(NodeService merged, String datacenter) {
        return of(merged, datacenter, AgentIpv6.NONE);
    }

    /**
     * Returns a proxy. An IPv4 {@code local_service_address} overrides an agent that merely binds IPv6, because the proxy
     * may run on another host or in a container without it.
     */
    public static Proxy of(NodeService merged, String datacenter, AgentIpv6 agent) {
        String local = merged.proxy().localServiceAddress();
        boolean ipv6 = GoAddress.isIpv6(merged.address())
                || GoAddress.isIpv6(local)
                || agent == AgentIpv6.ADVERTISED
                || (agent == AgentIpv6.BOUND && local.isEmpty());
        boolean sidecar = merged.kind().equals(SIDECAR);
        return new Proxy(
                merged.kind(),
                merged.id(),
                sidecar ? merged.proxy().destinationServiceName() : merged.service(),
                datacenter,
                merged.address(),
                merged.port(),
                sidecar || merged.taggedAddresses() == null ? Map.of() : merged.taggedAddresses(),
                merged.meta() != null && "1".equals(merged.meta().get(WAN_FEDERATION_KEY)),
                merged.proxy(),
                ipv6);
    }

    /** Returns the hosts of a listener for other machines that has no bind address of its own. */
    public List<String> listenHosts() {
        if (!address.isEmpty()) {
            return List.of(address);
        }
        return ipv6 ? List.of("0.0.0.0", "::") : List.of("0.0.0.0");
    }

    public boolean transparent() {
        return config.mode().equals("transparent");
    }
}
