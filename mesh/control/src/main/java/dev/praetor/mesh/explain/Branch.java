package dev.praetor.mesh.explain;

import dev.praetor.model.catalog.MeshGatewayConfig;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.chain.DiscoveryGraphNode;
import dev.praetor.model.chain.DiscoveryTarget;
import dev.praetor.model.chain.DiscoveryTargetBuilder;
import java.util.List;
import java.util.stream.Stream;

/** A target that receives traffic, and the targets that it fails over to. */
record Branch(DiscoveryTarget primary, List<DiscoveryTarget> failover) {

    /** Returns the branch of a source that does not use a discovery chain. */
    static Branch direct(String service, String datacenter, String peer, MeshGatewayConfig gateway) {
        return new Branch(
                new DiscoveryTargetBuilder()
                        .id(service)
                        .service(service)
                        .datacenter(datacenter)
                        .peer(peer)
                        .meshGateway(gateway)
                        .build(),
                List.of());
    }

    /** Returns a chain's branches, without the splits whose weight is zero. */
    static List<Branch> of(CompiledDiscoveryChain chain) {
        DiscoveryGraphNode start = chain.node(chain.startNode());
        Stream<DiscoveryGraphNode> routed = start.routes() == null
                ? Stream.of(start)
                : start.routes().stream().map(route -> chain.node(route.nextNode()));
        return routed.flatMap(node -> resolvers(chain, node))
                .flatMap(node -> Stream.ofNullable(node.resolver()))
                .map(resolver -> new Branch(
                        chain.target(resolver.target()),
                        Stream.ofNullable(resolver.failover())
                                .flatMap(failover -> Stream.ofNullable(failover.targets()))
                                .flatMap(List::stream)
                                .map(chain::target)
                                .toList()))
                .distinct()
                .toList();
    }

    private static Stream<DiscoveryGraphNode> resolvers(CompiledDiscoveryChain chain, DiscoveryGraphNode node) {
        return node.splits() == null
                ? Stream.of(node)
                : node.splits().stream().filter(split -> split.weight() > 0).map(split -> chain.node(split.nextNode()));
    }

    /** Returns the targets in the order in which proxies try them. */
    List<DiscoveryTarget> targets() {
        return Stream.concat(Stream.of(primary), failover.stream()).toList();
    }
}
