package dev.praetor.server.endpoint.history;

import dev.praetor.base.Bytes;
import dev.praetor.model.history.Author;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryOp;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.Repeats;
import dev.praetor.server.journal.JournalView;
import dev.praetor.server.journal.Position;
import dev.praetor.state.history.Subjects;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds a page of history in which a busy object cannot crowd out the others. Not thread-safe.
 *
 * <p>A <em>series</em> is a run of records with the same object, operation and author, each at most {@link #MAX_GAP}
 * before the next. The page lists the newest {@link #LISTED} records of each series, and counts the rest on the last of
 * those. So every record before the cursor is either listed or counted, exactly once. A series that continues on the next
 * page starts again there; the web UI joins the parts by the same rules, in {@code api/repeats.ts}.
 *
 * <p>Restores and syncs form no series. A sync is shown as one change, which would look smaller than it was if some of
 * its keys were counted on a later sync.
 *
 * <p>Collapsing only adjacent records would not work, because two busy keys interleave.
 */
public final class CollapsedPage {

    static final int LISTED = 3;
    static final Duration MAX_GAP = Duration.ofMinutes(15);

    /** A page also ends once it has listed or counted this many records, or records of this size. */
    public static final int MAX_RECORDS_READ = 20_000;

    public static final int MAX_BYTES_READ = 64 << 20;

    private static final int MAX_BATCH = 4096;

    /** The selected records, newest first, as the caller may see them. */
    interface Source {
        /** Returns up to {@code limit} records that follow a position, or the first ones if it is null. */
        JournalView.Page read(@Nullable Position after, int limit);
    }

    private record SeriesKey(Bytes subject, HistoryOp op, Author author) {}

    private static final class Series {
        int listed;
        int lastPosition;
        long oldestMillis;
    }

    private final int limit;
    private final List<HistoryRecord> records = new ArrayList<>();
    private final Map<Integer, Repeats> repeats = new TreeMap<>();
    private final Map<SeriesKey, Series> series = new HashMap<>();
    private long bytesListed;
    private long bytesRead;
    private int recordsRead;
    private @Nullable Position next;

    private CollapsedPage(int limit, @Nullable Position after) {
        this.limit = limit;
        this.next = after;
    }

    /** Reads a page that lists at most {@code limit} records. */
    static CollapsedPage read(Source source, @Nullable Position after, int limit) {
        CollapsedPage page = new CollapsedPage(limit, after);
        // Most journals have few repeats, so the first batch is no larger than an ordinary page.
        int batch = Math.min(limit + 1, MAX_BATCH);
        while (page.addAll(source.read(page.next, batch))) {
            batch = Math.min(batch * 4, MAX_BATCH);
        }
        return page;
    }

    JournalView.Page page() {
        return new JournalView.Page(records, next);
    }

    List<Repeats> repeats() {
        return List.copyOf(repeats.values());
    }

    /** Returns whether another batch is needed. */
    private boolean addAll(JournalView.Page batch) {
        for (HistoryRecord record : batch.records()) {
            if (!add(record)) {
                return false;
            }
            next = Position.of(record);
        }
        next = batch.next();
        return next != null;
    }

    private static boolean isAlwaysListed(HistoryRecord record) {
        return record.kind() == HistoryKind.RESTORE || record.author().cause().equals(Author.SYNC);
    }

    /** Lists or counts a record, or returns false if the page is full. */
    private boolean add(HistoryRecord record) {
        if (recordsRead >= MAX_RECORDS_READ || bytesRead >= MAX_BYTES_READ) {
            return false;
        }
        SeriesKey key = new SeriesKey(Subjects.of(record), record.op(), record.author());
        Series own = series.get(key);
        if (own == null || own.oldestMillis - record.millis() > MAX_GAP.toMillis() || isAlwaysListed(record)) {
            own = new Series();
        }
        if (own.listed == LISTED) {
            Repeats known = repeats.get(own.lastPosition);
            repeats.put(
                    own.lastPosition,
                    new Repeats(own.lastPosition, known == null ? 1 : known.count() + 1, record.millis()));
        } else if (records.size() < limit && bytesListed < JournalView.MAX_PAGE_BYTES) {
            own.listed++;
            own.lastPosition = records.size();
            records.add(record);
            bytesListed += record.size();
            series.put(key, own);
        } else {
            return false;
        }
        own.oldestMillis = record.millis();
        recordsRead++;
        bytesRead += record.size();
        return true;
    }
}
