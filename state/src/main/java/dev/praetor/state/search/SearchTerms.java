package dev.praetor.state.search;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The words and quoted phrases of a query. A row matches if it contains all of them, in any order. Immutable. */
final class SearchTerms {

    /** A query with more terms is probably pasted text, and is searched for as one phrase. */
    private static final int MAX_TERMS = 8;

    private static final Pattern TERM = Pattern.compile("\"([^\"]+)\"|(\\S+)");

    private final SearchText whole;
    private final List<Term> terms;

    private record Term(SearchText text, @Nullable TypoMatcher typos) {

        @Nullable
        MatchQuality match(List<SearchField> fields) {
            MatchQuality best = null;
            for (SearchField field : fields) {
                best = MatchQuality.better(best, text.quality(field));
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

    /** @param query not empty */
    SearchTerms(String query) {
        whole = new SearchText(query);
        List<Term> found = TERM.matcher(query)
                .results()
                .limit(MAX_TERMS + 1)
                .map(term -> term.group(1) != null
                        ? new Term(new SearchText(term.group(1)), null)
                        : new Term(new SearchText(term.group(2)), TypoMatcher.of(term.group(2))))
                .toList();
        terms = found.isEmpty() || found.size() > MAX_TERMS ? List.of(new Term(whole, null)) : found;
    }

    int size() {
        return terms.size();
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
        return inFields ? MatchQuality.better(worst, new Term(whole, null).match(fields)) : null;
    }

    /** Returns the offset of the whole query in a value, or else of the first term that it contains, or -1. */
    int find(byte[] value) {
        int offset = whole.find(value, 0);
        for (int i = 0; offset < 0 && i < terms.size(); i++) {
            offset = terms.get(i).text().find(value, 0);
        }
        return offset;
    }

    /** Returns the best tag for each term that is not part of the name. */
    Set<String> matchingTags(String name, Collection<String> tags) {
        Set<String> found = new LinkedHashSet<>();
        List<Term> remaining = new ArrayList<>(terms);
        remaining.removeIf(term -> term.text().quality(name) != null);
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
