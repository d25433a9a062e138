package dev.praetor.model.search;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of search results.
 *
 * @param matches best first
 * @param next the cursor for the next request; empty if the search is complete
 * @param searched the number of rows that this request examined for the first time
 */
@GoStruct("SearchResult")
public record SearchResult(@Nullable List<SearchMatch> matches, String next, long searched) {}
