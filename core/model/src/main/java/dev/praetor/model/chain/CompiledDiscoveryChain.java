package dev.praetor.model.chain;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.catalog.EnvoyExtension;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The graph that leads a service's traffic to its targets.
 *
 * @param customizationHash set if an override changed the chain; prefixes the names of its clusters
 * @param isDefault whether no router, splitter or resolver affects the chain
 * @param startNode a key of {@code nodes}
 * @param nodes keyed by {@link DiscoveryGraphNode#key}; a split always leads to a resolver
 * @param targets keyed by ID
 */
@GoStruct("CompiledDiscoveryChain")
public record CompiledDiscoveryChain(
        String serviceName,
        String namespace,
        String partition,
        String datacenter,
        @OmitEmpty String customizationHash,
        @Key("Default") @OmitEmpty boolean isDefault,
        @OmitEmpty String protocol,
        @OmitEmpty @Nullable Map<String, String> serviceMeta,
        @OmitEmpty @Nullable List<EnvoyExtension> envoyExtensions,
        @OmitEmpty String startNode,
        @OmitEmpty @Nullable Map<String, DiscoveryGraphNode> nodes,
        @OmitEmpty @Nullable Map<String, DiscoveryTarget> targets,
        @Key("AutoVirtualIPs") @Nullable List<String> autoVirtualIps,
        @Key("ManualVirtualIPs") @Nullable List<String> manualVirtualIps) {

    /** Returns a node, or throws a {@link ChainException} if the chain lacks it. */
    public DiscoveryGraphNode node(String key) {
        return require(nodes, "node", key);
    }

    /** Returns a target, or throws a {@link ChainException} if the chain lacks it. */
    public DiscoveryTarget target(String id) {
        return require(targets, "target", id);
    }

    private <T> T require(@Nullable Map<String, T> values, String type, String key) {
        T value = values == null ? null : values.get(key);
        if (value == null) {
            throw new ChainException(
                    "discovery chain " + GoQuote.quote(serviceName) + " has no " + type + " " + GoQuote.quote(key));
        }
        return value;
    }
}
