package dev.praetor.state.search;

import dev.praetor.base.go.GoParseException;
import dev.praetor.base.go.GoQuote;
import dev.praetor.model.filter.GoRegexp;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The words, quoted phrases and regular expressions of a query. A row matches if it contains all of them, in any order.
 * Immutable.
 */
final class SearchTerms {

    /** A query with more terms is probably pasted text, and is searched for as one phrase. */
    private static final int MAX_TERMS = 8;

    /** In the worst case, matching visits every state for every byte. */
    private static final int MAX_STATES = 128;

    private static final Pattern TERM = Pattern.compile("\"([^\"]+)\"|/((?:[^/\\\\]++|\\\\.)++)/(?=\\s|$)|(\\S+)");

    private final SearchText whole;
    private final List<Term> terms;

    /** @param expression replaces the text, unless it is null */
    private record Term(
            SearchText text,
            @Nullable TypoMatcher typos,
            @Nullable GoRegexp expression) {

        static Term of(MatchResult term) {
            if (term.group(1) != null) {
                return new Term(new SearchText(term.group(1)), null, null);
            }
            GoRegexp expression = term.group(2) == null ? null : compile(term.group(2));
            return new Term(
                    new SearchText(term.group()), expression == null ? TypoMatcher.of(term.group()) : null, expression);
        }

        /** Returns null for an invalid expression, which may be a word that only looks like one. */
        private static @Nullable GoRegexp compile(String text) {
            GoRegexp expression;
            try {
                expression = GoRegexp.compile("(?im)" + text);
            } catch (GoParseException invalid) {
                return null;
            }
            if (expression.size() > MAX_STATES) {
                throw new IllegalArgumentException("Regular expression " + GoQuote.quote(text)
                        + " is too large: it has " + expression.size() + " states, and the limit is " + MAX_STATES);
            }
            return expression;
        }

        @Nullable
        MatchQuality quality(SearchField field) {
            if (expression == null) {
                return text.quality(field);
            }
            byte[] bytes = field.bytes();
            String content = new String(bytes, field.from(), bytes.length - field.from(), StandardCharsets.UTF_8);
            return expression.isFoundIn(content) ? MatchQuality.INSIDE : null;
        }

        /** Returns the offset of a match in a UTF-8 value, or -1. */
        int find(byte[] value) {
            if (expression == null) {
                return text.find(value, 0);
            }
            String content = new String(value, StandardCharsets.UTF_8);
            int start = expression.indexIn(content);
            return start < 0 ? -1 : content.substring(0, start).getBytes(StandardCharsets.UTF_8).length;
        }

        @Nullable
        MatchQuality match(List<SearchField> fields) {
            MatchQuality best = null;
            for (SearchField field : fields) {
                best = MatchQuality.better(best, quality(field));
                if (best == null
                        && typos != null
                        && field.allowsTypos()
                        && typos.occursIn(field.bytes(), field.from())) {
                    best = MatchQuality.APPROXIMATE;
                }
            }
            return best;
        }
    }

    /**
     * @param query not empty
     * @throws IllegalArgumentException if a regular expression is too large
     */
    SearchTerms(String query) {
        whole = new SearchText(query);
        List<Term> found =
                TERM.matcher(query).results().limit(MAX_TERMS + 1).map(Term::of).toList();
        terms = found.isEmpty() || found.size() > MAX_TERMS ? List.of(new Term(whole, null, null)) : found;
    }

    int size() {
        return terms.size();
    }

    /** The work per byte, in units of a search for one word. */
    int cost() {
        return terms.stream()
                .mapToInt(term ->
                        term.expression() == null ? 1 : term.expression().size())
                .sum();
    }

    /** Returns the quality of the match, or {@code null} if a term is in none of the fields. */
    @Nullable
    MatchQuality match(List<SearchField> fields) {
        return match(fields, List.of());
    }

    /**
     * Returns the quality of the match, or {@code null} if there is none. Scattered terms rank as the worst of them,
     * and below a field that starts with the whole query.
     *
     * @param context fields that may contain some of the terms but not all, such as the key of a value
     */
    @Nullable
    MatchQuality match(List<SearchField> fields, List<SearchField> context) {
        if (terms.size() == 1) {
            return terms.getFirst().match(fields);
        }
        MatchQuality worst = MatchQuality.WORD;
        boolean inFields = false;
        for (Term term : terms) {
            MatchQuality direct = term.match(fields);
            MatchQuality quality = MatchQuality.better(direct, term.match(context));
            if (quality == null) {
                return null;
            }
            inFields |= direct != null;
            worst = quality.compareTo(worst) > 0 ? quality : worst;
        }
        return inFields ? MatchQuality.better(worst, new Term(whole, null, null).match(fields)) : null;
    }

    /** Returns the offset of the whole query in a value, or else of the first term that it contains, or -1. */
    int find(byte[] value) {
        int offset = whole.find(value, 0);
        for (int i = 0; offset < 0 && i < terms.size(); i++) {
            offset = terms.get(i).find(value);
        }
        return offset;
    }

    /** Returns the best tag for each term that is not part of the name. */
    Set<String> matchingTags(String name, Collection<String> tags) {
        Set<String> found = new LinkedHashSet<>();
        List<Term> remaining = new ArrayList<>(terms);
        remaining.removeIf(term -> term.quality(SearchField.name(name)) != null);
        for (Term term : remaining) {
            String bestTag = null;
            MatchQuality best = term.match(List.of(SearchField.name(name)));
            for (String tag : tags) {
                MatchQuality quality = term.match(List.of(SearchField.name(tag)));
                if (MatchQuality.better(best, quality) != best) {
                    bestTag = tag;
                    best = quality;
                }
            }
            if (bestTag != null) {
                found.add(bestTag);
            }
        }
        return found;
    }
}
