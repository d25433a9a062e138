package dev.praetor.server.journal;

import dev.praetor.model.history.HistoryException;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.wire.Unsigned;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads a {@link JournalView}'s records across segments, without applying exclusions or erasures. Owned by the view.
 *
 * <p>An eviction moves the surviving records of a segment to a new one, which ends a scan of the old one early. The
 * view's manifest then takes the journal's current segments, and the scan continues after the last record it visited.
 */
final class StoredRecords {

    private final Manifest manifest;
    private final SegmentStore store;
    private final JournalView.Source source;

    /** How often the manifest has taken the current segments. */
    private int refreshes;

    StoredRecords(Manifest manifest, SegmentStore store, JournalView.Source source) {
        this.manifest = manifest;
        this.store = store;
        this.source = source;
    }

    /** Visits the records above the floor until the visitor returns false. The store may skip those without a term. */
    void scan(Section section, List<Term> terms, Range range, Predicate<HistoryRecord> visitor) {
        SectionLog log = manifest.section(section);
        HistoryRecord[] last = new HistoryRecord[1];
        Predicate<HistoryRecord> tracking = record -> {
            last[0] = record;
            return visitor.test(record);
        };
        try {
            Range remaining = range;
            List<Segment> current;
            while ((current = scanSegments(section, terms, remaining, tracking)) != null) {
                log.segments.clear();
                log.segments.addAll(current);
                manifest.applyOrigin();
                refreshes++;
                remaining = last[0] == null ? range : range.resumeAfter(Position.of(last[0]));
            }
        } catch (StoreException failure) {
            source.failed(failure);
            throw HistoryException.unavailable("This server's history journal is being replaced; try again");
        }
    }

    /** Returns null when the scan is complete, or the current segments if one was removed before its scan ended. */
    private @Nullable List<Segment> scanSegments(
            Section section, List<Term> terms, Range range, Predicate<HistoryRecord> visitor) {
        SectionLog log = manifest.section(section);
        for (Segment segment : List.copyOf(range.newestFirst() ? log.segments.reversed() : log.segments)) {
            Range part = range.within(Math.max(log.floor, segment.firstIndex() - 1), segment.lastIndex());
            if (part.isEmpty()) {
                continue;
            }
            if (!store.scan(segment.id(), terms, part, visitor)) {
                return null;
            }
            List<Segment> current = section == Section.KEYS ? source.segmentsAfterRemovalOf(segment) : null;
            if (current != null) {
                return current;
            }
        }
        return null;
    }

    /** Returns the last visible record of a section with at most the given time and index, or null. */
    @Nullable
    HistoryRecord lastUntil(Section section, long millis, @Unsigned long through) {
        while (true) {
            int before = refreshes;
            HistoryRecord found = search(section, millis, through);
            // The search relies on the bounds of the segments, which an eviction changes.
            if (refreshes == before) {
                return found;
            }
        }
    }

    private @Nullable HistoryRecord search(Section section, long millis, @Unsigned long through) {
        HistoryRecord found = null;
        @Unsigned long low = manifest.section(section).floor;
        @Unsigned long high = low;
        for (Segment segment : manifest.section(section).segments) {
            if (segment.firstMillis() <= millis && segment.firstIndex() <= through) {
                boolean whole = segment.lastMillis() <= millis && segment.lastIndex() <= through;
                low = Math.max(low, (whole ? segment.lastIndex() : segment.firstIndex()) - 1);
                high = Math.min(segment.lastIndex(), through);
            }
        }
        // The result is the record found so far, or has an index above low and at most high.
        while (low < high) {
            @Unsigned long middle = (low + high) >>> 1;
            List<HistoryRecord> first = new ArrayList<>(1);
            scan(section, List.of(), Range.of(middle, high, false), record -> !first.add(record));
            if (first.isEmpty() || first.getFirst().millis() > millis) {
                high = middle;
            } else {
                found = first.getFirst();
                low = found.index();
            }
        }
        return found;
    }
}
