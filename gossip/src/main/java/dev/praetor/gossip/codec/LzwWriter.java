package dev.praetor.gossip.codec;

import java.util.Arrays;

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
    private static final int MAX_SLOTS = 1 << 14;

    /**
     * The hash table keys. Each is a sequence's prefix code and last byte, plus one; 0 marks a free slot. The load
     * factor is at most one half.
     */
    private final int[] keys;

    private final short[] codes;
    private final int slotBits;
    private byte[] out;
    private int length;
    private int bits;
    private int bitCount;
    private int width = 9;
    private int highest = END;
    private int overflow = 512;

    private LzwWriter(int size) {
        out = new byte[size / 2 + 16];
        // Each input byte adds at most one sequence. Most inputs are short, so size the table to fit.
        int slots =
                Math.clamp(Integer.highestOneBit(Math.max(1, Math.min(size, LAST_CODE))) * 4L, MIN_SLOTS, MAX_SLOTS);
        keys = new int[slots];
        codes = new short[slots];
        slotBits = Integer.numberOfTrailingZeros(slots);
    }

    static byte[] compress(byte[] input) {
        return new LzwWriter(input.length).write(input);
    }

    private byte[] write(byte[] input) {
        writeCode(CLEAR);
        if (input.length > 0) {
            int current = input[0] & 0xff;
            for (int index = 1; index < input.length; index++) {
                current = next(current, input[index] & 0xff);
            }
            writeCode(current);
            advance();
        }
        writeCode(END);
        if (bitCount > 0) {
            writeByte(bits);
        }
        return Arrays.copyOf(out, length);
    }

    /** Extends the current sequence by one byte and returns the code of the new current sequence. */
    private int next(int current, int literal) {
        int key = (current << 8 | literal) + 1;
        int slot = slot(key);
        while (keys[slot] != 0) {
            if (keys[slot] == key) {
                return codes[slot];
            }
            slot = (slot + 1) & (keys.length - 1);
        }
        writeCode(current);
        if (advance()) {
            keys[slot] = key;
            codes[slot] = (short) highest;
        }
        return literal;
    }

    private int slot(int key) {
        return (key * 0x9e37_79b1) >>> (32 - slotBits);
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
        writeCode(CLEAR);
        width = 9;
        highest = END;
        overflow = 512;
        Arrays.fill(keys, 0);
        return false;
    }

    private void writeCode(int code) {
        bits |= code << bitCount;
        bitCount += width;
        while (bitCount >= 8) {
            writeByte(bits);
            bits >>>= 8;
            bitCount -= 8;
        }
    }

    private void writeByte(int value) {
        if (length == out.length) {
            out = Arrays.copyOf(out, length * 2);
        }
        out[length++] = (byte) value;
    }
}
