package dev.praetor.server.journal;

import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.model.wire.Unsigned;
import java.util.List;

/**
 * A run of consecutive records of one section, whose times never decrease. Retention deletes whole segments.
 *
 * @param id identifies it in the store
 * @param bytes the sum of the records' sizes
 */
record Segment(
        int id, @Unsigned long firstIndex, @Unsigned long lastIndex, long firstMillis, long lastMillis, long bytes) {

    static Segment empty(int id) {
        return new Segment(id, Long.MAX_VALUE, 0, Long.MAX_VALUE, 0, 0);
    }

    /** Returns this segment with more records, which are in order. */
    Segment with(List<HistoryRecord> records) {
        long total = bytes;
        for (HistoryRecord record : records) {
            total += record.size();
        }
        return new Segment(
                id,
                Math.min(firstIndex, records.getFirst().index()),
                Math.max(lastIndex, records.getLast().index()),
                Math.min(firstMillis, records.getFirst().millis()),
                Math.max(lastMillis, records.getLast().millis()),
                total);
    }

    /** Returns the range of its records, oldest first. */
    Range range() {
        return Range.of(firstIndex - 1, lastIndex, false);
    }

    /** Returns this segment without the records up to an index. Its size is then an upper bound. */
    Segment above(@Unsigned long index) {
        return new Segment(id, Math.max(firstIndex, index + 1), lastIndex, firstMillis, lastMillis, bytes);
    }

    void write(MsgpackWriter out) {
        out.int32(id);
        out.uint64(firstIndex);
        out.uint64(lastIndex);
        out.int64(firstMillis);
        out.int64(lastMillis);
        out.int64(bytes);
    }

    static Segment read(MsgpackReader in) {
        return new Segment(in.int32(), in.uint64(), in.uint64(), in.int64(), in.int64(), in.int64());
    }
}
