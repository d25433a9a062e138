package dev.praetor.envoy.type;

import java.util.Arrays;

/** A growing buffer for protobuf's wire format. Used by one thread. */
final class WireBuffer {

    static final int VARINT = 0;
    static final int FIXED64 = 1;
    static final int DELIMITED = 2;
    static final int FIXED32 = 5;

    static final int MAX_BYTES = 32 << 20;

    private byte[] bytes = new byte[256];
    private int size;

    void tag(int number, int wireType) {
        varint((long) number << 3 | wireType);
    }

    void number(int wireType, long bits) {
        if (wireType == VARINT) {
            varint(bits);
            return;
        }
        int width = wireType == FIXED32 ? Integer.BYTES : Long.BYTES;
        reserve(width);
        for (int i = 0; i < width; i++) {
            bytes[size++] = (byte) (bits >>> 8 * i);
        }
    }

    void delimited(int number, byte[] value) {
        tag(number, DELIMITED);
        varint(value.length);
        raw(value);
    }

    void raw(byte[] value) {
        reserve(value.length);
        System.arraycopy(value, 0, bytes, size, value.length);
        size += value.length;
    }

    /** Starts a field of unknown length and returns the position to pass to {@link #end}. */
    int begin(int number) {
        tag(number, DELIMITED);
        return size;
    }

    /** Inserts the length of everything written since {@link #begin}. */
    void end(int start) {
        int length = size - start;
        int width = varintWidth(length);
        reserve(width);
        System.arraycopy(bytes, start, bytes, start + width, length);
        putVarint(start, length);
        size += width;
    }

    int size() {
        return size;
    }

    void truncate(int newSize) {
        size = newSize;
    }

    byte[] toByteArray() {
        Meter.chargeEncoded(size);
        return Arrays.copyOf(bytes, size);
    }

    private void varint(long value) {
        int width = varintWidth(value);
        reserve(width);
        putVarint(size, value);
        size += width;
    }

    private void putVarint(int position, long value) {
        int at = position;
        long rest = value;
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            bytes[at++] = (byte) (rest | 0x80);
        }
        bytes[at] = (byte) rest;
    }

    private static int varintWidth(long value) {
        return (Long.SIZE - Long.numberOfLeadingZeros(value | 1) + 6) / 7;
    }

    private void reserve(int count) {
        if (count > MAX_BYTES - size) {
            throw new EncodingException("the encoded message exceeds the limit of " + MAX_BYTES + " bytes");
        }
        if (size + count > bytes.length) {
            int capacity = Math.clamp(2L * bytes.length, size + count, MAX_BYTES);
            Meter.charge((long) capacity - bytes.length);
            bytes = Arrays.copyOf(bytes, capacity);
        }
    }
}
