package dev.praetor.model.chain;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import org.jspecify.annotations.Nullable;

/** The response to a {@link DiscoveryChainRequest}. */
@GoStruct("DiscoveryChainResponse")
public record DiscoveryChainResponse(
        @Nullable CompiledDiscoveryChain chain, @Inline QueryMeta meta) {}
