package dev.praetor.envoy.outbound;

import dev.praetor.base.Lists;
import dev.praetor.envoy.common.FixedResource;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** An upstream that is reached through a discovery chain. */
public record ServiceUpstream(String id, Input.Chain chain, UpstreamSettings settings, Caller caller)
        implements UpstreamKey {

    static ServiceUpstream of(String id, String service, String datacenter, UpstreamSettings settings, Caller caller) {
        Input.Chain chain = new Input.Chain(
                service,
                datacenter,
                new ChainOverrides(settings.meshGatewayMode(), settings.protocol(), settings.connectTimeout()));
        return new ServiceUpstream(id, chain, settings, caller);
    }

    @Override
    public Derived<UpstreamFilter> filter() {
        return new ChainFilter(id, chain, settings.protocol(), caller.fetchTimeout());
    }

    @Override
    public boolean allowsEscapeHatches(Reader reader) {
        return reader.get(chain).isDefault();
    }

    @Override
    public Manifest compute(Reader reader) {
        CompiledDiscoveryChain compiled = Chains.read(reader, chain);
        Manifest.Builder manifest = new Manifest.Builder();
        for (DiscoveryGraphNode node : Chains.resolverNodes(compiled)) {
            addResolver(manifest, reader, compiled, node);
        }
        if (Chains.usesRds(compiled)) {
            manifest.add(new ChainRoutes(id, chain));
            manifest.attempt(
                    Outbound.subject(id),
                    Set.of(),
                    () -> reader.get(new ChainRoutes.Problems(chain))
                            .forEach(problem ->
                                    manifest.warn(Outbound.subject(id) + ": a route is disabled: " + problem)));
        }
        if (!compiled.isDefault()
                && !(settings.listenerJson().isEmpty() && settings.clusterJson().isEmpty())) {
            manifest.warn(Outbound.subject(id)
                    + ": ignoring envoy_listener_json and envoy_cluster_json, because the service has a"
                    + " router, splitter or resolver");
        }
        return manifest.build();
    }

    private void addResolver(
            Manifest.Builder manifest, Reader reader, CompiledDiscoveryChain compiled, DiscoveryGraphNode node) {
        DiscoveryResolver resolver = Chains.resolver(compiled, node);
        String baseName = Names.cluster(compiled, resolver.target());
        List<String> targetIds = new ArrayList<>(List.of(resolver.target()));
        List<String> names = List.of(baseName);
        if (resolver.failover() != null) {
            targetIds.addAll(Lists.orEmpty(resolver.failover().targets()));
            names = IntStream.range(0, targetIds.size())
                    .mapToObj(i -> Names.failoverCluster(i, baseName))
                    .toList();
            manifest.add(new FixedResource(
                    ResourceType.CLUSTER, Clusters.aggregate(baseName, resolver.connectTimeout(), names)));
        }
        for (int i = 0; i < targetIds.size(); i++) {
            addTarget(manifest, reader, cluster(names.get(i), compiled, node), compiled.target(targetIds.get(i)));
        }
    }

    private Message cluster(String name, CompiledDiscoveryChain compiled, DiscoveryGraphNode node) {
        if (compiled.isDefault() && !settings.clusterJson().isEmpty()) {
            return FixedResource.parse(ResourceType.CLUSTER, "envoy_cluster_json", settings.clusterJson())
                    .message();
        }
        Message cluster = Clusters.service(name, Chains.resolver(compiled, node).connectTimeout(), caller);
        return Clusters.balance(
                Clusters.configure(cluster, settings, protocol(settings.protocol(), compiled)), node.loadBalancer());
    }

    private void addTarget(Manifest.Builder manifest, Reader reader, Message cluster, DiscoveryTarget target) {
        String name = cluster.string("name");
        if (!target.peer().isEmpty()) {
            Chains.peerTarget(target)
                    .addTo(manifest, reader, cluster, target.meshGateway().mode(), caller);
            return;
        }
        manifest.add(new MeshCluster(
                cluster,
                caller.tls(),
                target.sni(),
                Names.spiffeId(target.service(), target.datacenter(), reader.get(new TrustDomain()))));
        manifest.add(new Endpoints(
                name, instances(target), target.subset().onlyPassing(), gateways(target), caller.datacenter()));
    }

    static Input.Instances instances(DiscoveryTarget target) {
        return new Input.Instances(
                target.service(), target.datacenter(), target.subset().filter());
    }

    private Input.@Nullable MeshGateways gateways(DiscoveryTarget target) {
        if (target.datacenter().equals(caller.datacenter())) {
            return null;
        }
        return switch (target.meshGateway().mode()) {
            case "local" -> new Input.MeshGateways(caller.datacenter());
            case "remote" -> new Input.MeshGateways(target.datacenter());
            default -> null;
        };
    }

    private static String protocol(String configured, CompiledDiscoveryChain compiled) {
        return configured.isEmpty() ? compiled.protocol() : configured;
    }

    private record ChainFilter(
            String id,
            Input.Chain chain,
            String configuredProtocol,
            @Nullable Duration fetchTimeout) implements Derived<UpstreamFilter> {

        @Override
        public UpstreamFilter compute(Reader reader) {
            CompiledDiscoveryChain compiled = Chains.read(reader, chain);
            String statName = Names.stats(compiled.serviceName(), compiled.datacenter());
            String protocol = protocol(configuredProtocol, compiled);
            if (Chains.usesRds(compiled)) {
                return UpstreamFilter.withRds(statName, protocol, id, fetchTimeout);
            }
            DiscoveryResolver resolver = Chains.resolver(compiled, compiled.node(compiled.startNode()));
            return UpstreamFilter.toCluster(statName, protocol, id, Names.cluster(compiled, resolver.target()));
        }
    }
}
