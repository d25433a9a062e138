package dev.praetor.envoy.outbound;

import dev.praetor.envoy.input.Input;
import dev.praetor.model.catalog.Upstream;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.chain.DiscoveryTarget;
import dev.praetor.model.connect.SpiffeId;

/** The names of outbound resources. They appear in Envoy's metrics, so they are the same as Consul's. */
public final class Names {

    private static final String FAILOVER_PREFIX = "failover-target~";

    private Names() {}

    /** Returns an upstream's ID, which names its listener and routes. */
    static String upstream(Upstream upstream) {
        String type = upstream.destinationType();
        String name = (type.isEmpty() || type.equals("service") ? "" : type + ":") + upstream.destinationName();
        if (!upstream.destinationPeer().isEmpty()) {
            return peerUpstream(name, upstream.destinationPeer());
        }
        return upstream.datacenter().isEmpty() ? name : name + "?dc=" + upstream.datacenter();
    }

    static String peerUpstream(String service, String peer) {
        return service + "?peer=" + peer;
    }

    public static String cluster(CompiledDiscoveryChain chain, String targetId) {
        DiscoveryTarget target = chain.target(targetId);
        String name = target.name().isEmpty() ? targetId : target.name();
        return chain.customizationHash().isEmpty() ? name : chain.customizationHash() + "~" + name;
    }

    static String failoverCluster(int position, String aggregateCluster) {
        return FAILOVER_PREFIX + position + "~" + aggregateCluster;
    }

    static boolean isFailoverCluster(String name) {
        return name.startsWith(FAILOVER_PREFIX);
    }

    static String queryCluster(Input.QueryInstances query, String trustDomain) {
        return query.query() + ".default." + query.datacenter() + ".query." + trustDomain;
    }

    static String passthroughCluster(String service, String datacenter, String trustDomain) {
        return "passthrough~" + sni(service, datacenter, trustDomain);
    }

    /** Returns the name and SNI of the cluster for one address of an external destination. */
    public static String externalCluster(String service, String address, String datacenter, String trustDomain) {
        return "destination."
                + sni(address.replace(':', '-').replace('.', '-') + "." + service, datacenter, trustDomain);
    }

    /** Returns the name of the routes for all external HTTP destinations on a port. */
    static String externalRoutes(int port, String datacenter, String trustDomain) {
        return externalCluster("~http", String.valueOf(port), datacenter, trustDomain);
    }

    /** Returns the name under which a filter counts the traffic to a service. */
    public static String stats(String service, String datacenter) {
        return service + ".default.default." + datacenter;
    }

    public static String sni(String service, String datacenter, String trustDomain) {
        return service + ".default." + datacenter + ".internal." + trustDomain;
    }

    static String spiffeId(String service, String datacenter, String trustDomain) {
        return new SpiffeId.Service(trustDomain, datacenter, service).uri();
    }
}
