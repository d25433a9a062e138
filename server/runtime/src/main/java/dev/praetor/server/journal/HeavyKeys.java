package dev.praetor.server.journal;

import dev.praetor.base.Bytes;
import dev.praetor.model.history.NameFilter;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The key or prefix that dominates the history of keys.
 *
 * @param percent its estimated share of {@code history.max_bytes}
 */
public record HeavyKeys(NameFilter keys, int percent) {

    private static final int MIN_SAMPLES = SegmentUsage.SAMPLES / 3;

    /** Returns the longest key, or prefix up to a slash, that takes a third of the size limit. */
    static Optional<HeavyKeys> of(List<NameFilter> samples) {
        Map<NameFilter, Integer> counts = new HashMap<>();
        for (NameFilter sample : samples) {
            counts.merge(sample, 1, Integer::sum);
            Bytes key = sample.name();
            for (int end = 1; end < key.length(); end++) {
                if (key.at(end - 1) == '/') {
                    counts.merge(new NameFilter(key.slice(0, end), true), 1, Integer::sum);
                }
            }
        }
        return counts.entrySet().stream()
                .filter(entry -> entry.getValue() >= MIN_SAMPLES)
                .map(entry ->
                        new HeavyKeys(entry.getKey(), Math.min(100, 100 * entry.getValue() / SegmentUsage.SAMPLES)))
                .max(Comparator.comparingInt(
                                (HeavyKeys heavy) -> heavy.keys.name().length())
                        .thenComparingInt(HeavyKeys::percent));
    }
}
