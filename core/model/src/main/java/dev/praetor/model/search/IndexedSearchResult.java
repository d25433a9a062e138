package dev.praetor.model.search;

import dev.praetor.model.request.OrderedResponse;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/** The RPC response to a search. */
@GoStruct("IndexedSearchResult")
public record IndexedSearchResult(
        @Inline SearchResult answer, @Inline QueryMeta meta) implements OrderedResponse {}
