package dev.praetor.mesh.leaf;

import dev.praetor.model.connect.SpiffeId;
import java.net.InetAddress;
import java.util.List;

/**
 * Identifies a leaf certificate. Readers with equal keys share one.
 *
 * @param name the service or node name
 */
public record LeafKey(Kind kind, String datacenter, String name, List<String> dnsNames, List<InetAddress> addresses) {

    /** The kind of SPIFFE ID. */
    public enum Kind {
        SERVICE,
        AGENT,
        MESH_GATEWAY
    }

    /** Returns the key of a service and its sidecar proxies. */
    public static LeafKey service(String datacenter, String service) {
        return new LeafKey(Kind.SERVICE, datacenter, service, List.of(), List.of());
    }

    /** Returns the identity in the given trust domain. */
    public SpiffeId id(String trustDomain) {
        return switch (kind) {
            case SERVICE -> new SpiffeId.Service(trustDomain, datacenter, name);
            case MESH_GATEWAY -> new SpiffeId.MeshGateway(trustDomain, datacenter);
            case AGENT -> new SpiffeId.Agent(trustDomain, datacenter, name);
        };
    }
}
