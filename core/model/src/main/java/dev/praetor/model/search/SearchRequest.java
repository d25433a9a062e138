package dev.praetor.model.search;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Searches the state for a string.
 *
 * @param text words and quoted phrases that must all occur, in any order; ASCII letters match in any case
 * @param in the categories to search, such as {@code keys}; empty for all
 * @param limit the maximum number of matches per response
 * @param after the {@link SearchResult#next} cursor of the previous response; empty at first
 */
@GoStruct("SearchRequest")
public record SearchRequest(
        String datacenter,
        String text,
        @Nullable List<String> in,
        int limit,
        String after,
        @Inline QueryOptions options)
        implements AddressedRead {}
