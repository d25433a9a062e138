package dev.praetor.envoy.outbound;

import dev.praetor.envoy.common.MeshTls;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Message;
import java.util.List;

/**
 * A cluster that connects to one service with mutual TLS.
 *
 * @param cluster all fields but the transport socket
 * @param spiffeId the identity that the server must present
 */
record MeshCluster(Message cluster, MeshTls tls, String sni, String spiffeId) implements ResourceKey {

    @Override
    public ResourceType type() {
        return ResourceType.CLUSTER;
    }

    @Override
    public String name() {
        return cluster.string("name");
    }

    @Override
    public Resource compute(Reader reader) {
        return Resource.of(this, cluster.with("transport_socket", tls.upstreamSocket(reader, sni, List.of(spiffeId))));
    }
}
