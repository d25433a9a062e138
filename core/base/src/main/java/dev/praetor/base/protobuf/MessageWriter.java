package dev.praetor.base.protobuf;

import static dev.praetor.base.protobuf.WireType.FIXED64;
import static dev.praetor.base.protobuf.WireType.LENGTH;
import static dev.praetor.base.protobuf.WireType.VARINT;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the wire format, one field at a time. Except in a oneof, scalar fields with default values are omitted. Not
 * thread-safe.
 */
public final class MessageWriter {

    /** The size of the gRPC message prefix: a compression flag and a four-byte length. */
    private static final int PREFIX_BYTES = 5;

    /** Sizes the buffer, and throws to enforce a limit. */
    public interface Growth {
        /** Returns the new capacity in bytes, which must be at least {@code needed}. */
        int capacity(int current, long needed);
    }

    private final Growth growth;
    private byte[] bytes;
    private int size;

    public MessageWriter() {
        this(512, (current, needed) -> Math.max(current * 2, Math.toIntExact(needed)));
    }

    public MessageWriter(int capacity, Growth growth) {
        this.bytes = new byte[capacity];
        this.growth = growth;
    }

    public int size() {
        return size;
    }

    /** Adds the gRPC prefix to an encoded message. */
    public static byte[] frame(byte[] message) {
        return ByteBuffer.allocate(PREFIX_BYTES + message.length)
                .put((byte) 0)
                .putInt(message.length)
                .put(message)
                .array();
    }

    /** Returns a copy of the bytes written. */
    public byte[] toByteArray() {
        return Arrays.copyOf(bytes, size);
    }

    /** Writes a top-level message with its gRPC prefix. */
    public <T> MessageWriter framed(T value, BiConsumer<MessageWriter, T> fields) {
        int head = size;
        ensureCapacity(PREFIX_BYTES);
        size += PREFIX_BYTES;
        fields.accept(this, value);
        int length = size - head - PREFIX_BYTES;
        bytes[head] = 0;
        for (int index = PREFIX_BYTES - 1; index > 0; index--) {
            bytes[head + index] = (byte) length;
            length >>>= Byte.SIZE;
        }
        return this;
    }

    /** Writes a string field. */
    public MessageWriter string(int field, String value) {
        return value.isEmpty() ? this : oneOf(field, value);
    }

    /** Writes a bytes field. */
    public MessageWriter bytes(int field, byte[] value) {
        return value.length == 0 ? this : oneOf(field, value);
    }

    /** Writes an enum or a plain varint field (not zigzag or fixed-width). */
    public MessageWriter number(int field, long value) {
        return value == 0 ? this : oneOf(field, value);
    }

    public MessageWriter bool(int field, boolean value) {
        return number(field, value ? 1 : 0);
    }

    /**
     * Writes an integer or boolean member of a oneof. The default value is written too, since it selects the member.
     */
    public MessageWriter oneOf(int field, long value) {
        tag(field, VARINT);
        varint(value);
        return this;
    }

    /** Writes a string member of a oneof. */
    public MessageWriter oneOf(int field, String value) {
        return oneOf(field, value.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes a double member of a oneof. */
    public MessageWriter oneOf(int field, double value) {
        tag(field, FIXED64);
        bits(FIXED64, Double.doubleToRawLongBits(value));
        return this;
    }

    /** Writes the bits of a number, after {@link #tag} or as an element of a packed field. */
    public void bits(int wireType, long bits) {
        if (wireType == VARINT) {
            varint(bits);
            return;
        }
        int width = wireType == FIXED64 ? Long.BYTES : Integer.BYTES;
        ensureCapacity(width);
        for (int index = 0; index < width; index++) {
            bytes[size++] = (byte) (bits >>> Byte.SIZE * index);
        }
    }

    /** Writes a packed field of varints. */
    public MessageWriter packed(int field, long... values) {
        int start = beginMessage(field);
        for (long value : values) {
            varint(value);
        }
        endMessage(start);
        return this;
    }

    /** Writes a repeated string field. */
    public MessageWriter strings(int field, @Nullable List<String> values) {
        if (values != null) {
            values.forEach(value -> oneOf(field, value));
        }
        return this;
    }

    /** Writes a nested message, unless it is empty. */
    public MessageWriter message(int field, MessageWriter nested) {
        return bytes(field, nested.toByteArray());
    }

    /** Writes a nested message. */
    public <T> MessageWriter message(int field, T value, BiConsumer<MessageWriter, T> fields) {
        int start = beginMessage(field);
        fields.accept(this, value);
        endMessage(start);
        return this;
    }

    /** Starts a nested message and returns the argument for {@link #endMessage}. */
    public int beginMessage(int field) {
        tag(field, LENGTH);
        // Most messages are shorter than 128 bytes, so reserve one byte for the length.
        varint(0);
        return size;
    }

    public void endMessage(int start) {
        int length = size - start;
        int extra = sizeOf(length) - 1;
        if (extra == 0) {
            bytes[start - 1] = (byte) length;
            return;
        }
        ensureCapacity(extra);
        System.arraycopy(bytes, start, bytes, start + extra, length);
        size = start - 1;
        varint(length);
        size += length;
    }

    /** Writes a bytes member of a oneof. */
    public MessageWriter oneOf(int field, byte[] value) {
        tag(field, LENGTH);
        varint(value.length);
        return raw(value);
    }

    /** Discards everything after the first {@code newSize} bytes. */
    public void truncate(int newSize) {
        size = newSize;
    }

    /** Appends fields that are already encoded. */
    public MessageWriter raw(byte[] value) {
        ensureCapacity(value.length);
        System.arraycopy(value, 0, bytes, size, value.length);
        size += value.length;
        return this;
    }

    public void tag(int field, int type) {
        varint((long) field << 3 | type);
    }

    private void varint(long value) {
        ensureCapacity(sizeOf(value));
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            bytes[size++] = (byte) (rest & 0x7F | 0x80);
            rest >>>= 7;
        }
        bytes[size++] = (byte) rest;
    }

    private static int sizeOf(long varint) {
        return (Long.SIZE - Long.numberOfLeadingZeros(varint | 1) + 6) / 7;
    }

    private void ensureCapacity(int more) {
        if (bytes.length - size < more) {
            bytes = Arrays.copyOf(bytes, growth.capacity(bytes.length, (long) size + more));
        }
    }
}
