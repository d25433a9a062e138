package dev.praetor.server.journal;

import dev.praetor.base.Bytes;
import dev.praetor.server.journal.SegmentUsage.Tally;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One step that shrinks the section of keys: a segment to rewrite without the oldest records of busy keys. Pure.
 *
 * <p>A record is <em>evictable</em> if its key is busy and has {@link #KEPT_RECORDS} newer records, and if newer
 * segments fill half of the section's size limit. The keys with the most evictable bytes go first, so a key that is
 * only just busy keeps its records while a heavier one has any to give up.
 *
 * @param predecessor the previous segment, if it is small enough to be merged into the result
 * @param victims for each key, how many of its oldest records in the segment to evict
 */
record EvictionPlan(@Nullable Segment predecessor, Segment segment, Map<Bytes, Long> victims) {

    /** A key is busy if its records take this fraction of the size limit. */
    static final int BUSY_DIVISOR = 1024;

    /** The number of a key's newest records that are never evicted. */
    static final int KEPT_RECORDS = 10;

    /** Rewriting segments is not worth it if less than this fraction of the size limit is evictable. */
    private static final int MIN_GAIN_DIVISOR = 64;

    /** Keys with at least this fraction of the heaviest key's evictable bytes share a rewrite with it. */
    private static final int PEER_DIVISOR = 4;

    /** Returns the segments that the rewritten one replaces, oldest first. */
    List<Segment> sources() {
        return predecessor == null ? List.of(segment) : List.of(predecessor, segment);
    }

    /**
     * Returns the next step, or null if only dropping the oldest segment helps.
     *
     * @param usage has every segment but the newest, which is still growing
     */
    static @Nullable EvictionPlan next(
            SectionLog log, Map<Segment, SegmentUsage> usage, long maxBytes, Duration maxAge) {
        List<Segment> closed = log.segments.subList(0, log.segments.size() - 1);
        List<Map<Bytes, Tally>> evictable = evictable(log, usage, maxBytes);
        List<Bytes> heaviest = heaviest(evictable, log.evictions, maxBytes);
        for (int place = 0; place < closed.size(); place++) {
            Segment segment = closed.get(place);
            Tally total = Objects.requireNonNull(usage.get(segment)).total();
            Map<Bytes, Long> victims = new HashMap<>();
            long survivors = total.records();
            for (Bytes key : heaviest) {
                Tally tally = evictable.get(place).get(key);
                if (tally != null) {
                    victims.put(key, tally.records());
                    survivors -= tally.records();
                }
            }
            // Erased values count toward a segment's size until it is rewritten.
            if (!victims.isEmpty() || total.bytes() < segment.bytes() / 2) {
                Segment previous = place == 0 || survivors == 0 ? null : closed.get(place - 1);
                boolean merge = previous != null && canMerge(previous, segment, maxBytes, maxAge);
                return new EvictionPlan(merge ? previous : null, segment, victims);
            }
        }
        return null;
    }

    /** Returns the evictable records of each segment but the newest, by key. */
    private static List<Map<Bytes, Tally>> evictable(SectionLog log, Map<Segment, SegmentUsage> usage, long maxBytes) {
        List<Map<Bytes, Tally>> newestFirst = new ArrayList<>();
        Map<Bytes, Tally> seen = new HashMap<>();
        long newerBytes = log.segments.getLast().bytes();
        for (Segment segment : log.segments.reversed().subList(1, log.segments.size())) {
            Map<Bytes, Tally> found = new HashMap<>();
            for (Map.Entry<Bytes, Tally> entry :
                    Objects.requireNonNull(usage.get(segment)).keys().entrySet()) {
                Tally here = entry.getValue();
                long fromHere = seen.merge(entry.getKey(), here, Tally::plus).records();
                long records = Math.min(here.records(), fromHere - KEPT_RECORDS);
                if (records > 0 && newerBytes >= maxBytes / 2) {
                    found.put(entry.getKey(), new Tally(records, here.bytes() / here.records() * records));
                }
            }
            newestFirst.add(found);
            newerBytes += segment.bytes();
        }
        for (Map<Bytes, Tally> found : newestFirst) {
            found.keySet().removeIf(key -> seen.getOrDefault(key, Tally.ZERO).bytes() < maxBytes / BUSY_DIVISOR);
        }
        return newestFirst.reversed();
    }

    /** Returns the keys to evict now. */
    private static List<Bytes> heaviest(List<Map<Bytes, Tally>> evictable, Evictions evicted, long maxBytes) {
        Map<Bytes, Long> bytes = new HashMap<>();
        evictable.forEach(segment -> segment.forEach((key, tally) -> bytes.merge(key, tally.bytes(), Long::sum)));
        List<Map.Entry<Bytes, Long>> candidates = new ArrayList<>(bytes.entrySet());
        candidates.sort(Map.Entry.<Bytes, Long>comparingByValue(Comparator.reverseOrder())
                .thenComparing(Map.Entry.comparingByKey()));
        List<Bytes> keys = new ArrayList<>();
        long room = Math.max(0, evicted.room());
        long gain = 0;
        long most = 0;
        for (Map.Entry<Bytes, Long> candidate : candidates) {
            long cost = evicted.cost(candidate.getKey());
            if (cost <= room) {
                room -= cost;
                gain += candidate.getValue();
                most = Math.max(most, candidate.getValue());
                if (candidate.getValue() >= most / PEER_DIVISOR) {
                    keys.add(candidate.getKey());
                }
            }
        }
        return gain < maxBytes / MIN_GAIN_DIVISOR ? List.of() : keys;
    }

    /** Without merging, a busy key would leave a trail of tiny segments. */
    private static boolean canMerge(Segment previous, Segment segment, long maxBytes, Duration maxAge) {
        return previous.bytes() < maxBytes / JournalWriter.SEGMENTS / 4
                && previous.lastMillis() <= segment.firstMillis()
                && segment.lastMillis() - previous.firstMillis() <= maxAge.toMillis() / JournalWriter.SEGMENTS;
    }
}
