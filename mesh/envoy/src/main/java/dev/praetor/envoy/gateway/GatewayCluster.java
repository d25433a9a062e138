package dev.praetor.envoy.gateway;

import dev.praetor.envoy.common.ConfigSources;
import dev.praetor.envoy.outbound.Clusters;
import dev.praetor.envoy.outbound.Endpoints;
import dev.praetor.envoy.outbound.HostNames;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Message;

/**
 * A cluster of a mesh or terminating gateway. Its endpoints come over EDS, unless an instance has a host name: Envoy
 * resolves only those that are part of a cluster.
 *
 * @param fields the fields that do not depend on the instances
 */
record GatewayCluster(Endpoints endpoints, Message fields, GatewaySettings.Dialing dialing) implements ResourceKey {
    /** Adds the cluster and its endpoints. */
    void addTo(Manifest.Builder manifest) {
        manifest.add(this).add(endpoints);
    }

    /**
     * Returns the fields that all clusters of these gateways have.
     *
     * @param remote whether connections leave the datacenter or the mesh
     */
    static Message fields(GatewaySettings.Dialing dialing, boolean remote) {
        return Message.of("connect_timeout", dialing.connectTimeout())
                .with("outlier_detection", Message.EMPTY)
                .withIf(dialing.limits() != null, "circuit_breakers", Clusters.circuitBreakers(dialing.limits()))
                .withIf(remote, "upstream_connection_options.tcp_keepalive", dialing.keepalive());
    }

    static Message eds(Message cluster, GatewaySettings.Dialing dialing) {
        return cluster.with("type", "EDS")
                .with("eds_cluster_config.eds_config", ConfigSources.ads(dialing.fetchTimeout()));
    }

    @Override
    public ResourceType type() {
        return ResourceType.CLUSTER;
    }

    @Override
    public String name() {
        return endpoints.name();
    }

    @Override
    public Resource compute(Reader reader) {
        return Resource.of(
                this,
                HostNames.cluster(reader, fields, endpoints, dialing.strictDns(), dialing.ipv6())
                        .orElseGet(() -> eds(fields, dialing)));
    }
}
