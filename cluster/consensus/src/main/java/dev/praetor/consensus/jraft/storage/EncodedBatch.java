package dev.praetor.consensus.jraft.storage;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * One write of {@link RocksLog}, as RocksDB encodes it in its write-ahead log: a sequence number, a count, and that
 * many changes, each with a tag, a length-prefixed key and, unless it deletes one key, a length-prefixed value.
 *
 * @param sequence rises with every change to the database; {@link Long#MAX_VALUE} if the bytes end before it
 */
record EncodedBatch(Shape shape, long sequence, List<Change> changes) {
    private static final int DELETE = 0x0;
    private static final int PUT = 0x1;
    private static final int DELETE_RANGE = 0xf;

    /** Whether the bytes are exactly one batch, the beginning of one, or something else. */
    enum Shape {
        WHOLE,
        PREFIX,
        MALFORMED
    }

    sealed interface Change {}

    record Put(long index, ByteBuffer entry) implements Change {}

    /** @param to exclusive */
    record Delete(long from, long to) implements Change {}

    /** Accepts any bytes. The result shares them. */
    static EncodedBatch parse(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        List<Change> changes = new ArrayList<>();
        long sequence = Long.MAX_VALUE;
        try {
            sequence = Long.reverseBytes(in.getLong());
            return new EncodedBatch(readChanges(in, changes), sequence, changes);
        } catch (BufferUnderflowException truncated) {
            return new EncodedBatch(Shape.PREFIX, sequence, changes);
        }
    }

    private static Shape readChanges(ByteBuffer in, List<Change> changes) {
        for (int count = Integer.reverseBytes(in.getInt()); count != 0; count--) {
            int tag = in.get();
            if ((tag != PUT && tag != DELETE && tag != DELETE_RANGE) || in.get() != Long.BYTES) {
                return Shape.MALFORMED;
            }
            long index = in.getLong();
            if (tag == DELETE) {
                changes.add(new Delete(index, index + 1));
                continue;
            }
            int length = readLength(in);
            if (length < 0 || (tag == DELETE_RANGE && length != Long.BYTES)) {
                return Shape.MALFORMED;
            }
            if (length > in.remaining()) {
                return Shape.PREFIX;
            }
            ByteBuffer value = in.slice(in.position(), length);
            in.position(in.position() + length);
            changes.add(tag == PUT ? new Put(index, value) : new Delete(index, value.getLong()));
        }
        return in.hasRemaining() ? Shape.MALFORMED : Shape.WHOLE;
    }

    /** Returns a negative number for an invalid varint. */
    private static int readLength(ByteBuffer in) {
        int length = 0;
        for (int shift = 0; shift < Integer.SIZE; shift += 7) {
            byte next = in.get();
            length |= (next & 0x7f) << shift;
            if (next >= 0) {
                return length;
            }
        }
        return -1;
    }
}
