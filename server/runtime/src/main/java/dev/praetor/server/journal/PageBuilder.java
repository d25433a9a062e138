package dev.praetor.server.journal;

import dev.praetor.model.history.HistoryRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Collects records up to a count and a size. Not thread-safe. */
final class PageBuilder {

    private final List<HistoryRecord> records = new ArrayList<>();
    private final int limit;
    private long bytesLeft;
    private boolean more;

    PageBuilder(int limit, long maxBytes) {
        this.limit = limit;
        this.bytesLeft = maxBytes;
    }

    /**
     * Returns the first records of several sections together. Each section is scanned only until it fills a page.
     *
     * @param scan visits a section's records in the page's order, until the visitor returns false
     */
    static JournalView.Page merge(
            List<Section> sections,
            boolean newestFirst,
            int limit,
            long maxBytes,
            BiConsumer<Section, Predicate<HistoryRecord>> scan) {
        ReadBudget budget = new ReadBudget();
        NavigableMap<Position, HistoryRecord> merged = new TreeMap<>();
        for (Section section : sections) {
            PageBuilder candidates = new PageBuilder(limit, maxBytes);
            scan.accept(section, record -> {
                budget.charge(record.size());
                merged.put(Position.of(record), record);
                return candidates.offer(record);
            });
        }
        PageBuilder page = new PageBuilder(limit, maxBytes);
        for (HistoryRecord record : (newestFirst ? merged.reversed() : merged).values()) {
            if (!page.offer(record)) {
                break;
            }
        }
        return page.build();
    }

    /** Adds a record, or returns false if the page is full. The first record always fits. */
    boolean offer(HistoryRecord record) {
        more = records.size() >= limit || bytesLeft <= 0;
        if (!more) {
            records.add(record);
            bytesLeft -= record.size();
        }
        return !more;
    }

    JournalView.Page build() {
        return new JournalView.Page(records, more ? Position.of(records.getLast()) : null);
    }
}
