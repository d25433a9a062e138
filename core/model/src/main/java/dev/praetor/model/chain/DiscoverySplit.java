package dev.praetor.model.chain;

import dev.praetor.model.config.chain.ServiceSplit;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/**
 * A share of the traffic and the key of its resolver node.
 *
 * @param definition the innermost split, with the header modifiers of the splits that lead to it
 * @param weight the effective percentage, which differs from the definition's if splitters are nested
 */
@GoStruct("DiscoverySplit")
public record DiscoverySplit(
        @OmitEmpty @Nullable ServiceSplit definition,
        @OmitEmpty float weight,
        @OmitEmpty String nextNode) {}
