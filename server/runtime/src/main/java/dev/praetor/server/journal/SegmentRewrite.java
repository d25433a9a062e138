package dev.praetor.server.journal;

import dev.praetor.base.Bytes;
import dev.praetor.model.history.EvictedKey;
import dev.praetor.model.history.HistoryRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Carries out an {@link EvictionPlan}. It copies the surviving records to a new segment that the manifest does not list
 * yet, and then swaps the segments in one atomic save. A crash therefore leaves either the old segments or the new one,
 * each with its true size. The journal's lock is held for one batch at a time, so writes continue meanwhile.
 */
final class SegmentRewrite {

    private static final int BATCH_BYTES = 128 << 10;

    private final Journal journal;
    private final SegmentStore store;
    private final SectionLog log;
    private final EvictionPlan plan;
    private final Map<Bytes, Long> remaining;
    private final Map<Bytes, EvictedKey> evicted = new HashMap<>();
    private final List<HistoryRecord> batch = new ArrayList<>();
    private long batchBytes;
    private Segment target = Segment.empty(-1);

    /** @param log a copy of the section that the plan was made for */
    SegmentRewrite(Journal journal, SegmentStore store, SectionLog log, EvictionPlan plan) {
        this.journal = journal;
        this.store = store;
        this.log = log;
        this.plan = plan;
        remaining = new HashMap<>(plan.victims());
    }

    /** Blocks. Changes nothing if the journal drops or extends one of the segments meanwhile. */
    void run() {
        copy();
        commit();
    }

    void copy() {
        update(writer -> target = Segment.empty(writer.manifest.nextSegment++));
        Segment predecessor = plan.predecessor();
        if (predecessor != null) {
            store.scan(predecessor.id(), List.of(), predecessor.range(), this::keep);
        }
        Segment segment = plan.segment();
        store.scan(segment.id(), List.of(), segment.range(), record -> evict(record) || keep(record));
        flush();
    }

    void commit() {
        update(writer -> writer.replace(plan.sources(), target, evicted.values()));
    }

    private boolean evict(HistoryRecord record) {
        long left = remaining.getOrDefault(record.name(), 0L);
        if (left > 0) {
            remaining.put(record.name(), left - 1);
            evicted.put(record.name(), new EvictedKey(record.name(), record.index(), record.millis()));
        }
        return left > 0;
    }

    /** Records at the floor are hidden too, but a copy from a peer may still complete their command. */
    private boolean keep(HistoryRecord record) {
        if (record.index() >= log.floor && !log.evictions.covers(record)) {
            batch.add(record);
            batchBytes += record.size();
        }
        if (batchBytes >= BATCH_BYTES) {
            flush();
        }
        return true;
    }

    private void flush() {
        if (!batch.isEmpty()) {
            update(_ -> store.add(target.id(), batch));
            target = target.with(batch);
            batch.clear();
            batchBytes = 0;
        }
    }

    @SuppressWarnings("ReferenceEquality") // stores have identity
    private void update(Consumer<JournalWriter> change) {
        journal.update(writer -> {
            if (writer.store == store) {
                change.accept(writer);
            }
        });
    }
}
