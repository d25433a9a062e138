package dev.praetor.model.wire;

import dev.praetor.base.memory.Headroom;
import java.util.Arrays;
import java.util.zip.Checksum;

/**
 * An append-only byte buffer. Subclasses reserve room and then write directly to the array, at the cost of one bounds
 * check per byte. Not thread-safe.
 */
abstract sealed class GrowingBuffer permits ValueWriter, JsonIndent {

    private static final int DOUBLING_LIMIT = 8 << 20;
    private static final int MAX_ARRAY = Integer.MAX_VALUE - 16;

    byte[] buffer;
    int length;

    /**
     * Whether a large allocation fails with {@link dev.praetor.base.memory.MemoryLimitException} if the heap has no
     * room for it.
     */
    boolean checksHeadroom;

    /** Whether a full buffer is discarded instead of grown, because only the number of bytes is needed. */
    boolean countsOnly;

    long discarded;

    GrowingBuffer(byte[] buffer, boolean checksHeadroom) {
        this.checksHeadroom = checksHeadroom;
        this.buffer = buffer;
    }

    /** Ensures room for {@code more} bytes. */
    final void ensure(int more) {
        if (buffer.length - length < more) {
            grow(more);
        }
    }

    private void grow(int more) {
        if (countsOnly) {
            discarded += length;
            length = 0;
            if (buffer.length >= more) {
                return;
            }
        }
        // Large buffers grow in smaller steps, so that a larger result fits in the heap.
        long grown = buffer.length < DOUBLING_LIMIT ? buffer.length * 2L : buffer.length * 3L / 2;
        buffer = copy(Math.max(Math.min(grown, MAX_ARRAY), (long) length + more));
    }

    private byte[] copy(long size) {
        if (checksHeadroom) {
            Headroom.PROCESS.require(size, "the encoded message");
        }
        return Arrays.copyOf(buffer, Math.toIntExact(size));
    }

    /** Appends bytes as they are. */
    final void append(byte[] from, int start, int end) {
        ensure(end - start);
        System.arraycopy(from, start, buffer, length, end - start);
        length += end - start;
    }

    /** How many bytes were written so far. */
    public final int length() {
        return length;
    }

    /** Returns a copy of the bytes written so far. */
    public final byte[] toByteArray() {
        return copy(length);
    }

    /** Adds the bytes written so far to the checksums, and empties the buffer. */
    public final void drainTo(Checksum... checksums) {
        for (Checksum checksum : checksums) {
            checksum.update(buffer, 0, length);
        }
        length = 0;
    }

    /** Returns the written bytes and releases the buffer for reuse. This object must not be used afterwards. */
    final byte[] finish() {
        byte[] written = toByteArray();
        SpareBuffer.recycle(buffer);
        return written;
    }
}
