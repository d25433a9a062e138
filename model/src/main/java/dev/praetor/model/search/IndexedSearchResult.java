package dev.praetor.model.search;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/** The RPC response to a search. */
@GoStruct("IndexedSearchAnswer")
public record IndexedSearchAnswer(
        @Inline SearchAnswer answer, @Inline QueryMeta meta) {}
