package dev.praetor.envoy.outbound;

import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.FixedResource;
import dev.praetor.envoy.common.MeshTls;
import dev.praetor.envoy.common.Routes;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.TrustDomain;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.chain.ChainOverrides;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.chain.DiscoveryGraphNode;
import dev.praetor.model.chain.DiscoveryResolver;
import dev.praetor.model.chain.DiscoveryTarget;
import dev.praetor.model.config.Protocols;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The clusters, endpoints and routes with which a mesh gateway applies an exported service's discovery chain on behalf
 * of peers. As in Consul, the chain's failover does not apply.
 *
 * @param fetchTimeout how long Envoy waits for endpoints; null for its default
 */
public record ExportedChain(
        String service, String datacenter, @Nullable Duration fetchTimeout) implements Derived<Manifest> {

    /** Keeps the clusters apart from those that forward connections by their server name. */
    private static final String CLUSTER_PREFIX = "exported";

    /** Returns the chain, with the names that its clusters have in the gateway. */
    public CompiledDiscoveryChain chain(Reader reader) {
        CompiledDiscoveryChain chain = reader.get(new Input.Chain(service, datacenter, ChainOverrides.NONE));
        return Chains.withClusterNames(chain, CLUSTER_PREFIX, chain.targets());
    }

    @Override
    public Manifest compute(Reader reader) {
        CompiledDiscoveryChain chain = chain(reader);
        Manifest.Builder manifest = new Manifest.Builder();
        for (DiscoveryGraphNode node : Chains.resolverNodes(chain)) {
            addResolver(manifest, chain, node, reader.get(new TrustDomain()));
        }
        if (Protocols.isHttp(chain.protocol())) {
            manifest.add(new FixedResource(
                    ResourceType.ROUTE,
                    Routes.configuration(service, service, ChainRoutes.routes(chain))
                            .withAll(ChainRoutes.validation(reader))));
        }
        return manifest.build();
    }

    private void addResolver(
            Manifest.Builder manifest, CompiledDiscoveryChain chain, DiscoveryGraphNode node, String trustDomain) {
        DiscoveryResolver resolver = Chains.resolver(chain, node);
        DiscoveryTarget target = chain.target(resolver.target());
        String name = Names.cluster(chain, resolver.target());
        if (!target.peer().isEmpty()) {
            manifest.add(new FixedResource(ResourceType.CLUSTER, Clusters.unreachable(name)));
            manifest.warn("exported service " + GoQuote.quote(service)
                    + ": cannot forward one peer's traffic to the peer " + GoQuote.quote(target.peer()));
            return;
        }
        // These clusters resolve no host names.
        Caller caller = new Caller(MeshTls.MESH_GATEWAY, datacenter, fetchTimeout, false);
        Message cluster = Clusters.configure(
                Clusters.service(name, resolver.connectTimeout(), caller),
                UpstreamSettings.defaults("", ""),
                chain.protocol());
        Message balanced = Clusters.balance(cluster, node.loadBalancer());
        manifest.add(
                Protocols.isHttp(chain.protocol())
                        ? new MeshCluster(
                                balanced,
                                caller.tls(),
                                target.sni(),
                                Names.spiffeId(target.service(), target.datacenter(), trustDomain))
                        : new FixedResource(ResourceType.CLUSTER, balanced));
        manifest.add(new Endpoints(
                name, ServiceUpstream.instances(target), target.subset().onlyPassing(), null, datacenter));
    }
}
