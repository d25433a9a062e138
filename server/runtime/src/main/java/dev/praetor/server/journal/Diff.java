package dev.praetor.server.journal;

import dev.praetor.base.Bytes;
import dev.praetor.model.history.HistoryObjects;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.history.Subjects;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Merges the records of each object within a range into one, ordered by the object's last change, newest first. It
 * examines a bounded number of objects at a time, so a range may hold any number of them.
 */
public final class Diff {

    private static final int OBJECTS_PER_PASS = 16_384;
    private static final int MAX_BYTES = 8 << 20;

    private final JournalView view;
    private final Selection selection;
    private final Range range;
    private final Predicate<HistoryRecord> filter;

    /** Creates a diff. The filter must give the same result for all records of an object. */
    public Diff(
            JournalView view,
            Selection selection,
            @Unsigned long since,
            @Unsigned long until,
            Predicate<HistoryRecord> filter) {
        this.view = view;
        this.selection = selection;
        this.range = Range.of(since, until, true);
        this.filter = filter;
    }

    /**
     * Returns the objects whose content changed.
     *
     * @param after the end of the previous page, or null
     */
    public JournalView.Page page(@Nullable Position after, int limit) {
        return PageBuilder.merge(
                selection.sections(), true, limit, MAX_BYTES, (section, visitor) -> scan(section, after, visitor));
    }

    private void scan(Section section, @Nullable Position after, Predicate<HistoryRecord> visitor) {
        Position resume = after;
        do {
            Pass pass = new Pass(resume);
            view.scan(section, selection, resume == null ? range : range.resumeAfter(resume), pass::collect);
            if (resume != null) {
                // An object that changed again later belongs to an earlier page or pass.
                view.scan(section, selection, new Range(resume, range.to(), false), pass::discard);
            }
            for (Span span : pass.spans.values()) {
                HistoryRecord net = span.last().since(span.first());
                if (net != null && !HistoryObjects.hasSameContent(net) && !visitor.test(net)) {
                    return;
                }
            }
            resume = pass.full ? pass.oldestAdded : null;
        } while (resume != null);
    }

    private record Span(HistoryRecord first, HistoryRecord last) {}

    /** The first and last records of the next objects. */
    private final class Pass {
        final SequencedMap<Bytes, Span> spans = new LinkedHashMap<>();

        @Nullable
        Position oldestAdded;

        boolean full;
        private long bytes;

        Pass(@Nullable Position start) {
            oldestAdded = start;
        }

        boolean collect(HistoryRecord record) {
            if (!filter.test(record)) {
                return true;
            }
            Bytes subject = Subjects.of(record);
            Span known = spans.get(subject);
            if (known != null) {
                spans.put(subject, new Span(record, known.last()));
                bytes += record.size() - known.first().size();
                shrink();
            } else if (full || spans.size() >= OBJECTS_PER_PASS || bytes >= MAX_BYTES) {
                full = true;
            } else {
                spans.put(subject, new Span(record, record));
                bytes += 2L * record.size();
                oldestAdded = new Position(record.index(), subject);
            }
            return true;
        }

        /** An object's first record may be much larger than its last. The excess objects wait for the next pass. */
        private void shrink() {
            while (bytes > MAX_BYTES && spans.size() > 1) {
                Span postponed = spans.pollLastEntry().getValue();
                bytes -= (long) postponed.first().size() + postponed.last().size();
                oldestAdded = Position.of(spans.lastEntry().getValue().last());
                full = true;
            }
        }

        boolean discard(HistoryRecord later) {
            spans.remove(Subjects.of(later));
            return !spans.isEmpty();
        }
    }
}
