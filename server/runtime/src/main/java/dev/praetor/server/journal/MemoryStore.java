package dev.praetor.server.journal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.HistoryRecordCodec;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps segments on the heap. A journal in memory is small, so it has no index and lookups scan it.
 *
 * <p>Records live long enough to reach the old generation, where each dropped one would be garbage that grows the
 * process. They are therefore encoded, and new segments reuse the arrays of dropped ones. Thread-safe. The lock is not
 * held during callbacks.
 */
final class MemoryStore implements SegmentStore {

    private static final int MAX_SPARES = 2;
    private static final int MAX_SPARE_BYTES = 2 << 20;

    @GuardedBy("this")
    private final Map<Integer, PackedRecords> segments = new HashMap<>();

    @GuardedBy("this")
    private final Deque<PackedRecords> spares = new ArrayDeque<>();

    @Override
    public synchronized void add(int segment, List<HistoryRecord> records) {
        segments.computeIfAbsent(segment, _ -> spares.isEmpty() ? new PackedRecords() : spares.pop())
                .add(records);
    }

    @Override
    public synchronized void replace(int segment, List<HistoryRecord> replacements) {
        PackedRecords records = segments.get(segment);
        if (records != null) {
            replacements.forEach(records::replace);
        }
    }

    @Override
    public synchronized void drop(int segment) {
        PackedRecords records = segments.remove(segment);
        if (records != null && spares.size() < MAX_SPARES && records.capacity() <= MAX_SPARE_BYTES) {
            records.clear();
            spares.push(records);
        }
    }

    @Override
    public boolean scan(int segment, List<Term> terms, Range range, Predicate<HistoryRecord> visitor) {
        int from;
        int to;
        synchronized (this) {
            PackedRecords records = segments.get(segment);
            if (records == null) {
                return true;
            }
            from = records.rank(range.from());
            to = records.rank(range.to());
        }
        for (int step = 0; step < to - from; step++) {
            byte[] encoded = read(segment, range.newestFirst() ? to - 1 - step : from + step);
            if (encoded == null) {
                return true;
            }
            if (!visitor.test(HistoryRecordCodec.decode(encoded))) {
                return false;
            }
        }
        return true;
    }

    /** Returns null if the segment was dropped. */
    private synchronized byte @Nullable [] read(int segment, int number) {
        PackedRecords records = segments.get(segment);
        return records == null ? null : records.encoded(number);
    }

    @Override
    public void save(Manifest manifest) {}

    @Override
    public void sync() {}

    @Override
    public void purge(int first, int last) {}

    @Override
    public void verify() {}

    @Override
    public void close() {}
}
