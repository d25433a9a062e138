package dev.praetor.server.journal;

import dev.praetor.model.history.NameFilter;
import dev.praetor.protocol.settings.HistorySettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps the section of keys within its size limit, at the expense of busy keys if it can. Owned by {@link Maintenance},
 * so it never runs during an erasure, whose values a rewrite could otherwise copy.
 */
final class Evictor {

    /** The least that the section on disk may exceed its limit by, while the evictor catches up. */
    static final long MIN_SLACK = 16 << 20;

    /** Bounds one call, so that constant writes cannot hold up the rest of the maintenance. */
    private static final int MAX_STEPS = 4 * JournalWriter.SEGMENTS;

    private final Journal journal;
    private final HistorySettings settings;
    private final Map<Segment, SegmentUsage> usage = new HashMap<>();

    private volatile List<NameFilter> samples = List.of();

    Evictor(Journal journal, HistorySettings settings) {
        this.journal = journal;
        this.settings = settings;
    }

    /** Returns the excess, in bytes, at which the apply thread stops waiting and drops the oldest segments itself. */
    static long slack(long maxBytes, long minSlack) {
        return Math.max(minSlack, maxBytes / 4);
    }

    /** Returns the {@linkplain SegmentUsage#samples samples} of the last run. Thread-safe. */
    List<NameFilter> samples() {
        return samples;
    }

    /**
     * Returns whether it stopped at the limit on steps, so that there may be more to evict. Blocks.
     *
     * @throws StoreException if the store fails
     */
    @SuppressWarnings("ReferenceEquality") // stores have identity
    boolean run(SegmentStore store) {
        for (int step = 0; step < MAX_STEPS; step++) {
            if (journal.store() != store) {
                return false;
            }
            SectionLog log = journal.keys();
            measure(store, log);
            if (log.bytes() <= settings.maxBytes()) {
                return false;
            }
            EvictionPlan plan = EvictionPlan.next(log, usage, settings.maxBytes(), settings.maxAge());
            if (plan == null) {
                journal.update(writer -> writer.dropOldestKeys(log.segments.getFirst()));
            } else {
                new SegmentRewrite(journal, store, log, plan).run();
            }
        }
        return true;
    }

    /** Starts when the section is half full, so that little is left to read when it overflows. */
    private void measure(SegmentStore store, SectionLog log) {
        List<Segment> closed =
                log.bytes() <= settings.maxBytes() / 2 ? List.of() : log.segments.subList(0, log.segments.size() - 1);
        usage.keySet().retainAll(Set.copyOf(closed));
        for (Segment segment : closed) {
            usage.computeIfAbsent(segment, _ -> SegmentUsage.measure(store, segment, settings.maxBytes()));
        }
        samples =
                usage.values().stream().flatMap(each -> each.samples().stream()).toList();
    }

    /** Forgets the usage of a segment whose values were erased. */
    void forget(Segment segment) {
        usage.remove(segment);
    }
}
