package dev.praetor.envoy.outbound;

import dev.praetor.base.Lists;
import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.chain.CompiledDiscoveryChainBuilder;
import dev.praetor.model.chain.DiscoveryGraphNode;
import dev.praetor.model.chain.DiscoveryResolver;
import dev.praetor.model.chain.DiscoveryTarget;
import dev.praetor.model.chain.DiscoveryTargetBuilder;
import dev.praetor.model.config.Protocols;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads compiled discovery chains. */
public final class Chains {

    private Chains() {}

    /** Reads a chain and names its targets in peers, whose cluster names contain the peer's trust domain. */
    public static CompiledDiscoveryChain read(Reader reader, Input.Chain key) {
        CompiledDiscoveryChain chain = reader.get(key);
        if (chain.targets() == null
                || chain.targets().values().stream()
                        .allMatch(target -> target.peer().isEmpty())) {
            return chain;
        }
        Map<String, DiscoveryTarget> targets = new TreeMap<>(chain.targets());
        targets.replaceAll((_, target) -> target.peer().isEmpty()
                ? target
                : DiscoveryTargetBuilder.from(target)
                        .name(peerTarget(target).clusterName(reader).orElse(""))
                        .build());
        return withClusterNames(chain, chain.customizationHash(), targets);
    }

    static PeerTarget peerTarget(DiscoveryTarget target) {
        return new PeerTarget(new Input.Imported(target.service(), target.peer()));
    }

    /** Replaces the two fields that {@link Names#cluster} uses. */
    static CompiledDiscoveryChain withClusterNames(
            CompiledDiscoveryChain chain, String prefix, @Nullable Map<String, DiscoveryTarget> targets) {
        return CompiledDiscoveryChainBuilder.from(chain)
                .customizationHash(prefix)
                .targets(targets)
                .build();
    }

    /** Returns the resolver of a node that must have one. */
    public static DiscoveryResolver resolver(CompiledDiscoveryChain chain, DiscoveryGraphNode node) {
        if (node.resolver() == null) {
            throw UnavailableException.failed("the discovery chain of " + GoQuote.quote(chain.serviceName())
                    + " has the node " + node.key() + " where a resolver is required");
        }
        return node.resolver();
    }

    static List<DiscoveryGraphNode> resolverNodes(CompiledDiscoveryChain chain) {
        return new TreeMap<>(Objects.requireNonNullElse(chain.nodes(), Map.<String, DiscoveryGraphNode>of()))
                .values().stream().filter(node -> node.resolver() != null).toList();
    }

    static Collection<DiscoveryTarget> targets(CompiledDiscoveryChain chain) {
        return new TreeMap<>(Objects.requireNonNullElse(chain.targets(), Map.<String, DiscoveryTarget>of())).values();
    }

    /** Returns whether the chain's routes are a resource of their own instead of a part of the listener. */
    static boolean usesRds(CompiledDiscoveryChain chain) {
        return Protocols.isHttp(chain.protocol()) && !chain.isDefault();
    }

    /** Returns the splitter or resolver that gets the requests which match none of the chain's routes. */
    public static DiscoveryGraphNode defaultNode(CompiledDiscoveryChain chain) {
        DiscoveryGraphNode start = chain.node(chain.startNode());
        return start.type().equals(DiscoveryGraphNode.ROUTER)
                ? chain.node(Lists.orEmpty(start.routes()).getLast().nextNode())
                : start;
    }
}
