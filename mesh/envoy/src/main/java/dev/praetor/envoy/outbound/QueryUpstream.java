package dev.praetor.envoy.outbound;

import dev.praetor.envoy.common.FixedResource;
import dev.praetor.envoy.common.MeshTls;
import dev.praetor.envoy.common.ProxySettings;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.TrustDomain;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Message;
import java.time.Duration;
import java.util.List;

/** An upstream whose instances are the result of a prepared query. */
record QueryUpstream(String id, Input.QueryInstances query, UpstreamSettings settings, Caller caller)
        implements UpstreamKey {

    @Override
    public Derived<UpstreamFilter> filter() {
        return new QueryFilter(id, query, settings.protocol());
    }

    @Override
    public boolean allowsEscapeHatches(Reader reader) {
        return true;
    }

    @Override
    public Manifest compute(Reader reader) {
        String sni = Names.queryCluster(query, reader.get(new TrustDomain()));
        Duration timeout =
                settings.connectTimeout().isZero() ? ProxySettings.DEFAULT_CONNECT_TIMEOUT : settings.connectTimeout();
        Message cluster = settings.clusterJson().isEmpty()
                ? Clusters.configure(Clusters.eds(sni, timeout, caller), settings, settings.protocol())
                : FixedResource.parse(ResourceType.CLUSTER, "envoy_cluster_json", settings.clusterJson())
                        .message();
        return new Manifest.Builder()
                .add(new QueryCluster(cluster, caller.tls(), sni, query))
                .add(Endpoints.direct(cluster.string("name"), query, caller.datacenter()))
                .build();
    }

    /** The SPIFFE IDs of the services in a query's result, which change less often than the result. */
    private record Identities(Input.QueryInstances query) implements Derived<List<String>> {

        @Override
        public List<String> compute(Reader reader) {
            String trustDomain = reader.get(new TrustDomain());
            return reader.get(query).stream()
                    .map(instance -> Names.spiffeId(instance.service(), instance.datacenter(), trustDomain))
                    .distinct()
                    .sorted()
                    .toList();
        }
    }

    private record QueryCluster(Message cluster, MeshTls tls, String sni, Input.QueryInstances query)
            implements ResourceKey {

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
            Message socket = tls.upstreamSocket(reader, sni, reader.get(new Identities(query)));
            return Resource.of(this, cluster.with("transport_socket", socket));
        }
    }

    private record QueryFilter(String id, Input.QueryInstances query, String protocol)
            implements Derived<UpstreamFilter> {

        @Override
        public UpstreamFilter compute(Reader reader) {
            // The listener waits for what the cluster needs, because Envoy rejects an inline route to an unknown
            // cluster.
            reader.get(new Identities(query));
            return UpstreamFilter.toCluster(id, protocol, id, Names.queryCluster(query, reader.get(new TrustDomain())));
        }
    }
}
