package dev.praetor.server.journal;

import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.HistoryRecordCodec;
import java.util.Arrays;
import java.util.List;

/**
 * The ordered records of one segment, encoded in one array. Each has a number that never changes: the first record
 * added is 0, and those added before it are negative. Not thread-safe.
 */
final class PackedRecords {

    private byte[] bytes = new byte[1024];
    private int used;

    /** The offset and length of each record, in order. */
    private int[] offsets = new int[8];

    private int[] lengths = new int[8];
    private int size;
    private int first;
    private Position firstPosition = Position.after(0);

    /** Adds records that are in order, and either all before or all after the others. */
    void add(List<HistoryRecord> records) {
        int count = records.size();
        if (size + count > offsets.length) {
            offsets = Arrays.copyOf(offsets, grow(size + count));
            lengths = Arrays.copyOf(lengths, offsets.length);
        }
        int slot = size;
        if (size > 0 && firstPosition.follows(records.getFirst())) {
            System.arraycopy(offsets, 0, offsets, count, size);
            System.arraycopy(lengths, 0, lengths, count, size);
            first -= count;
            slot = 0;
        }
        if (slot == 0) {
            firstPosition = Position.of(records.getFirst());
        }
        for (HistoryRecord record : records) {
            append(slot++, HistoryRecordCodec.encode(record));
        }
        size += count;
    }

    /** Replaces the record at the same position, and wipes its bytes. */
    void replace(HistoryRecord record) {
        int slot = rank(Position.of(record)) - first;
        byte[] encoded = HistoryRecordCodec.encode(record);
        Arrays.fill(bytes, offsets[slot], offsets[slot] + lengths[slot], (byte) 0);
        if (encoded.length > lengths[slot]) {
            append(slot, encoded);
        } else {
            System.arraycopy(encoded, 0, bytes, offsets[slot], encoded.length);
            lengths[slot] = encoded.length;
        }
    }

    private void append(int slot, byte[] encoded) {
        int end = Math.addExact(used, encoded.length);
        if (end > bytes.length) {
            bytes = Arrays.copyOf(bytes, grow(end));
        }
        System.arraycopy(encoded, 0, bytes, used, encoded.length);
        offsets[slot] = used;
        lengths[slot] = encoded.length;
        used = end;
    }

    private static int grow(int needed) {
        return Math.max(needed, needed + needed / 4);
    }

    /** Returns the number of the first record at or after a position. */
    int rank(Position position) {
        int low = first;
        int high = first + size;
        while (low < high) {
            int middle = low + (high - low) / 2;
            if (position.follows(HistoryRecordCodec.decode(encoded(middle)))) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Returns a copy of a record's encoding. */
    byte[] encoded(int number) {
        int slot = number - first;
        return Arrays.copyOfRange(bytes, offsets[slot], offsets[slot] + lengths[slot]);
    }

    int capacity() {
        return bytes.length;
    }

    /** Removes all records and keeps the arrays. */
    void clear() {
        Arrays.fill(bytes, 0, used, (byte) 0);
        used = 0;
        size = 0;
        first = 0;
    }
}
