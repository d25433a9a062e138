package dev.praetor.gossip.codec;

import dev.praetor.base.memory.Headroom;
import java.util.Arrays;

/**
 * Decompresses the output of {@link LzwWriter} or Go's {@code compress/lzw}. The initial clear code is optional.
 * Single-use and not thread-safe.
 */
final class LzwReader {

    private static final int MAX_WIDTH = 12;
    private static final int NONE = -1;

    private final byte[] input;
    private final int end;
    private final int limit;
    private final short[] prefixes;
    private final byte[] suffixes;
    private final byte[] sequence;
    private byte[] out;
    private int length;
    private int position;
    private int bits;
    private int bitCount;
    private int width = 9;
    private int highest = LzwWriter.END;
    private int overflow = 512;
    private int last = NONE;

    private LzwReader(byte[] input, int limit) {
        this.input = input;
        this.end = input.length;
        this.limit = limit;
        // A code is at least nine bits long and defines one new code. Most inputs are short, so size the tables to fit.
        int codes = (int) Math.min(1 << MAX_WIDTH, LzwWriter.END + 2 + input.length * 8L / 9);
        this.prefixes = new short[codes];
        this.suffixes = new byte[codes];
        this.sequence = new byte[codes];
        this.out = new byte[Math.clamp(input.length * 3L, 64, Math.clamp(limit, 64, Headroom.LARGE))];
    }

    /**
     * Decompresses the input.
     *
     * @throws CodecException if the input is corrupt or the output exceeds the limit
     */
    static byte[] decompress(byte[] input, int limit) throws CodecException {
        return new LzwReader(input, limit).read();
    }

    private byte[] read() throws CodecException {
        for (int code = readCode(); code != LzwWriter.END; code = readCode()) {
            if (code == LzwWriter.CLEAR) {
                width = 9;
                highest = LzwWriter.END;
                overflow = 512;
                last = NONE;
                continue;
            }
            if (code > highest || code == highest && last == NONE && code > LzwWriter.END) {
                throw new CodecException("lzw: invalid code");
            }
            expand(code);
        }
        return Arrays.copyOf(out, length);
    }

    private void expand(int code) throws CodecException {
        int from = sequence.length;
        int part = code;
        if (code == highest && last != NONE) {
            // The writer used the code that this sequence defines, so the sequence ends with its own first byte.
            part = last;
            from--;
        }
        while (part > LzwWriter.END) {
            sequence[--from] = suffixes[part];
            part = prefixes[part];
        }
        sequence[--from] = (byte) part;
        byte first = (byte) part;
        if (code == highest && last != NONE) {
            sequence[sequence.length - 1] = first;
        }
        append(from);
        if (last != NONE) {
            suffixes[highest] = first;
            prefixes[highest] = (short) last;
        }
        last = code;
        highest++;
        if (highest < overflow) {
            return;
        }
        if (width == MAX_WIDTH) {
            last = NONE;
            highest--;
            return;
        }
        width++;
        overflow <<= 1;
    }

    private void append(int from) throws CodecException {
        int count = sequence.length - from;
        if (count > limit - length) {
            throw new CodecException("lzw: output longer than " + limit + " bytes");
        }
        if (out.length - length < count) {
            int capacity = (int) Math.min(limit, Math.max(out.length * 2L, (long) length + count));
            Headroom.PROCESS.require(capacity, "the gossip message");
            out = Arrays.copyOf(out, capacity);
        }
        System.arraycopy(sequence, from, out, length, count);
        length += count;
    }

    private int readCode() throws CodecException {
        while (bitCount < width) {
            if (position == end) {
                throw new CodecException("unexpected EOF");
            }
            bits |= (input[position++] & 0xff) << bitCount;
            bitCount += 8;
        }
        int code = bits & ((1 << width) - 1);
        bits >>>= width;
        bitCount -= width;
        return code;
    }
}
