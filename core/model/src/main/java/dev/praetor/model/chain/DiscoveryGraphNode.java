package dev.praetor.model.chain;

import dev.praetor.model.config.chain.LoadBalancer;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A router, splitter or resolver in a compiled chain.
 *
 * @param loadBalancer a resolver's own; for a splitter, the first hash-based one among its resolvers
 */
@GoStruct("DiscoveryGraphNode")
public record DiscoveryGraphNode(
        String type,
        String name,
        @OmitEmpty @Nullable List<DiscoveryRoute> routes,
        @OmitEmpty @Nullable List<DiscoverySplit> splits,
        @OmitEmpty @Nullable DiscoveryResolver resolver,
        @OmitEmpty @Nullable LoadBalancer loadBalancer) {

    public static final String ROUTER = "router";
    public static final String SPLITTER = "splitter";
    public static final String RESOLVER = "resolver";

    /** Returns the key that other nodes refer to this one by. */
    public String key() {
        return type + ":" + name;
    }
}
