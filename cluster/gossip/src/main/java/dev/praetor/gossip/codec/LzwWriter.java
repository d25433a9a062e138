package dev.praetor.gossip.codec;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * Compresses exactly as Go's {@code compress/lzw} does with LSB order and 8-bit literals. The output starts with a
 * clear code and ends with an end code, and the table is reset when the next code would be 4095 (wire-gossip.md 2.4;
 * vector {@code calc-lzw}). Single-use and not thread-safe.
 */
final class LzwWriter {

    static final int CLEAR = 256;
    static final int END = 257;
    private static final int LAST_CODE = 4095;
    private static final int MIN_SLOTS = 1 << 6;
    private static final int MAX_SLOTS = 1 << 13;
    private static final int CODE_BITS = 12;

    /** An end code of nine bits, padded to whole bytes. */
    private static final byte[] TERMINATOR = {1, 1};

    /**
     * The hash table. An entry holds a sequence's prefix code, its last byte and its own code, from the high bits to the
     * low ones; 0 marks a free slot. The load factor is at most one half.
     */
    private final int[] table;

    private final byte[] out;
    private int length;
    private int bits;
    private int bitCount;
    private int width = 9;
    private int highest = END;
    private int overflow = 512;

    private LzwWriter(int size) {
        // At worst, each byte takes a 12-bit code. The rest is for clear codes.
        out = new byte[size + size / 2 + size / 1024 + 32];
        // Each input byte adds at most one sequence. Most inputs are short, so size the table to fit.
        table = new int[Math.clamp(Integer.highestOneBit(size) * 4L, MIN_SLOTS, MAX_SLOTS)];
    }

    static byte[] compress(byte[] input) {
        LzwWriter writer = new LzwWriter(input.length);
        writer.write(input);
        writer.writeCode(END);
        return writer.finish();
    }

    /**
     * Compresses one part of a message for {@link #join}. The segment ends with as many clear codes as it takes to reach
     * a byte boundary, so it does not depend on its neighbors.
     */
    static byte[] segment(byte[] input) {
        LzwWriter writer = new LzwWriter(input.length);
        writer.write(input);
        do {
            writer.clear();
        } while (writer.bitCount > 0);
        return writer.finish();
    }

    /** Returns compressed data that expands to the inputs of the segments, in order. */
    static byte[] join(List<byte[]> segments) {
        int size = TERMINATOR.length;
        for (byte[] segment : segments) {
            size += segment.length;
        }
        ByteBuffer joined = ByteBuffer.allocate(size);
        segments.forEach(joined::put);
        return joined.put(TERMINATOR).array();
    }

    private void write(byte[] input) {
        writeCode(CLEAR);
        for (int position = 0; position < input.length; ) {
            position = writeSequence(input, position);
        }
    }

    /** Writes the code of the longest known sequence that starts at a position, and returns the position after it. */
    private int writeSequence(byte[] input, int start) {
        int[] entries = table;
        int mask = entries.length - 1;
        int current = input[start] & 0xff;
        for (int position = start + 1; position < input.length; position++) {
            int key = current << 8 | input[position] & 0xff;
            int slot = (key * 0x9e37_79b1) >>> 19 & mask;
            int entry = entries[slot];
            while (entry != 0 && entry >>> CODE_BITS != key) {
                slot = (slot + 1) & mask;
                entry = entries[slot];
            }
            if (entry == 0) {
                writeCode(current);
                if (advance()) {
                    entries[slot] = key << CODE_BITS | highest;
                }
                return position;
            }
            current = entry & LAST_CODE;
        }
        writeCode(current);
        advance();
        return input.length;
    }

    /** Allocates the next code. Returns false if the codes were exhausted and the table was reset. */
    private boolean advance() {
        highest++;
        if (highest == overflow) {
            width++;
            overflow <<= 1;
        }
        if (highest < LAST_CODE) {
            return true;
        }
        clear();
        Arrays.fill(table, 0);
        return false;
    }

    private void clear() {
        writeCode(CLEAR);
        width = 9;
        highest = END;
        overflow = 512;
    }

    private void writeCode(int code) {
        bits |= code << bitCount;
        bitCount += width;
        while (bitCount >= 8) {
            out[length++] = (byte) bits;
            bits >>>= 8;
            bitCount -= 8;
        }
    }

    private byte[] finish() {
        if (bitCount > 0) {
            out[length++] = (byte) bits;
        }
        return Arrays.copyOf(out, length);
    }
}
