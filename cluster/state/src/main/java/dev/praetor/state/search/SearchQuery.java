package dev.praetor.state.search;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A validated search request.
 *
 * @param text not empty
 * @param limit the maximum number of matches per response
 * @param range the range to scan
 */
public record SearchQuery(String text, Set<SearchCategory> kinds, int limit, ScanRange range) {

    private static final int MAX_TEXT_LENGTH = 1024;
    private static final int MAX_LIMIT = 1000;

    /**
     * Validates a client's parameters.
     *
     * @param in plural kind names; empty for all
     * @param after the cursor; see {@link ScanRange#parse}
     * @throws IllegalArgumentException with a message for the client
     */
    public static SearchQuery of(String text, List<String> in, int limit, String after) {
        if (text.isEmpty()) {
            throw new IllegalArgumentException("Missing search text");
        }
        if (text.length() > MAX_TEXT_LENGTH) {
            throw new IllegalArgumentException("Search text is longer than " + MAX_TEXT_LENGTH + " characters");
        }
        if (limit < 1 || limit > MAX_LIMIT) {
            throw new IllegalArgumentException("Invalid limit " + limit + ": must be from 1 to " + MAX_LIMIT);
        }
        return new SearchQuery(
                text, in.isEmpty() ? EnumSet.allOf(SearchCategory.class) : kinds(in), limit, ScanRange.parse(after));
    }

    private static Set<SearchCategory> kinds(List<String> in) {
        Set<SearchCategory> kinds = EnumSet.noneOf(SearchCategory.class);
        for (String name : in) {
            SearchCategory kind = SearchCategory.ofPlural(name);
            if (kind == null) {
                String known = Arrays.stream(SearchCategory.values())
                        .map(SearchCategory::plural)
                        .collect(Collectors.joining(", "));
                throw new IllegalArgumentException("Cannot search in \"" + name + "\", only in " + known);
            }
            kinds.add(kind);
        }
        return kinds;
    }
}
