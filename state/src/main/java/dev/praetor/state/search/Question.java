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
 * @param stretch the range to scan
 */
public record Question(String text, Set<Kind> kinds, int limit, Stretch stretch) {

    private static final int MAX_TEXT_LENGTH = 1024;
    private static final int MAX_LIMIT = 1000;

    /**
     * Validates a client's parameters.
     *
     * @param in plural kind names; empty for all
     * @param after the cursor; see {@link Stretch#parse}
     * @throws IllegalArgumentException with a message for the client
     */
    public static Question of(String text, List<String> in, int limit, String after) {
        if (text.isEmpty()) {
            throw new IllegalArgumentException("Missing text to search for");
        }
        if (text.length() > MAX_TEXT_LENGTH) {
            throw new IllegalArgumentException("Text to search for is longer than " + MAX_TEXT_LENGTH + " characters");
        }
        if (limit < 1 || limit > MAX_LIMIT) {
            throw new IllegalArgumentException("Invalid limit " + limit + ": must be from 1 to " + MAX_LIMIT);
        }
        return new Question(text, in.isEmpty() ? EnumSet.allOf(Kind.class) : kinds(in), limit, Stretch.parse(after));
    }

    private static Set<Kind> kinds(List<String> in) {
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        for (String name : in) {
            Kind kind = Kind.ofPlural(name);
            if (kind == null) {
                String known = Arrays.stream(Kind.values()).map(Kind::plural).collect(Collectors.joining(", "));
                throw new IllegalArgumentException("Cannot search in \"" + name + "\", only in " + known);
            }
            kinds.add(kind);
        }
        return kinds;
    }
}
