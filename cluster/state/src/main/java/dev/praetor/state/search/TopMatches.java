package dev.praetor.state.search;

import dev.praetor.base.Bytes;
import dev.praetor.model.search.SearchMatch;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects the best matches in a range, up to the page size. Matches must be offered in scan order. Used by one search.
 */
final class TopMatches {

    private final int limit;
    private final ScanRange.@Nullable Ranked after;
    private final Map<MatchQuality, List<Found>> found = new EnumMap<>(MatchQuality.class);
    private boolean complete = true;

    private record Found(ScanRange.Ranked ranked, SearchMatch match) {}

    /**
     * Creates an empty collector.
     *
     * @param after the last match of the previous page, or {@code null}
     */
    TopMatches(int limit, ScanRange.@Nullable Ranked after) {
        this.limit = limit;
        this.after = after;
        for (MatchQuality quality : MatchQuality.values()) {
            found.put(quality, new ArrayList<>());
        }
    }

    /** Adds a match, unless better ones already fill the page. */
    void offer(MatchQuality quality, SearchCategory kind, byte[] row, Supplier<SearchMatch> match) {
        if (after != null && quality.compareTo(after.quality()) < 0) {
            return;
        }
        if (isFull(quality)) {
            complete = false;
            return;
        }
        ScanRange.Ranked ranked = new ScanRange.Ranked(quality, new ScanPosition(kind, Bytes.wrap(row)));
        if (after == null || ranked.compareTo(after) > 0) {
            of(quality).add(new Found(ranked, match.get()));
        }
    }

    /** Returns whether matches of this quality or better fill the page. */
    private boolean isFull(MatchQuality worst) {
        int count = 0;
        for (MatchQuality quality : MatchQuality.values()) {
            count += quality.compareTo(worst) <= 0 ? of(quality).size() : 0;
        }
        return count >= limit;
    }

    private List<Found> of(MatchQuality quality) {
        return Objects.requireNonNull(found.get(quality));
    }

    private List<Found> sorted() {
        return found.values().stream().flatMap(List::stream).limit(limit).toList();
    }

    /** Returns the collected matches in rank order. */
    List<SearchMatch> matches() {
        return sorted().stream().map(Found::match).toList();
    }

    /** Returns the last match of this page if more follow, otherwise {@code null}. */
    ScanRange.@Nullable Ranked lastIfMore() {
        int collected = found.values().stream().mapToInt(List::size).sum();
        return complete && collected <= limit ? null : sorted().getLast().ranked();
    }
}
