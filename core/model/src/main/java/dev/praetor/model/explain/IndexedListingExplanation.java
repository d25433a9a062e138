package dev.praetor.model.explain;

import dev.praetor.model.request.OrderedResponse;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import org.jspecify.annotations.Nullable;

/**
 * The RPC response for a listing explanation.
 *
 * @param listing {@code null} if the node or instance is not in the catalog
 */
@GoStruct("IndexedListingExplanation")
public record IndexedListingExplanation(
        @Nullable ListingExplanation listing, @Inline QueryMeta meta) implements OrderedResponse {}
