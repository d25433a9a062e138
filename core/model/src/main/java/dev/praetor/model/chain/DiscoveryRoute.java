package dev.praetor.model.chain;

import dev.praetor.model.config.chain.ServiceRoute;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/** A route and the key of the node that it leads to. */
@GoStruct("DiscoveryRoute")
public record DiscoveryRoute(
        @OmitEmpty @Nullable ServiceRoute definition,
        @OmitEmpty String nextNode) {}
