package dev.praetor.grpc.proto;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes proto3 messages. Scalar fields with default values are omitted, and nested messages are written whenever they
 * are present. Not thread-safe.
 */
public final class MessageWriter {

    private static final int VARINT = 0;
    private static final int FIXED64 = 1;
    private static final int LENGTH = 2;

    /** The size of the gRPC message prefix: a compression flag and a four-byte length. */
    private static final int FRAME_HEAD = 5;

    private byte[] bytes = new byte[512];
    private int size;

    /** Adds the gRPC prefix to an encoded message. */
    public static byte[] frame(byte[] message) {
        return ByteBuffer.allocate(FRAME_HEAD + message.length)
                .put((byte) 0)
                .putInt(message.length)
                .put(message)
                .array();
    }

    /** Returns a copy of the bytes written. */
    public byte[] toByteArray() {
        return Arrays.copyOf(bytes, size);
    }

    /** Returns the number of bytes written. */
    public int size() {
        return size;
    }

    /** Writes a top-level message with its gRPC prefix. */
    public <T> MessageWriter framed(T value, BiConsumer<MessageWriter, T> fields) {
        int head = size;
        ensureCapacity(FRAME_HEAD);
        size += FRAME_HEAD;
        fields.accept(this, value);
        int length = size - head - FRAME_HEAD;
        bytes[head] = 0;
        for (int place = FRAME_HEAD - 1; place > 0; place--) {
            bytes[head + place] = (byte) length;
            length >>>= Byte.SIZE;
        }
        return this;
    }

    /** Writes a string field. */
    public MessageWriter text(int field, String value) {
        return value.isEmpty() ? this : oneOf(field, value);
    }

    /** Writes a bytes field. */
    public MessageWriter content(int field, byte[] value) {
        return value.length == 0 ? this : bytes(field, value);
    }

    /** Writes a repeated string field, including empty elements. */
    public MessageWriter texts(int field, @Nullable List<String> values) {
        if (values != null) {
            values.forEach(value -> oneOf(field, value));
        }
        return this;
    }

    /** Writes an enum or a plain varint field (not zigzag or fixed-width). */
    public MessageWriter number(int field, long value) {
        return value == 0 ? this : oneOf(field, value);
    }

    public MessageWriter flag(int field, boolean value) {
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
        return bytes(field, value.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes a double member of a oneof. */
    public MessageWriter oneOf(int field, double value) {
        tag(field, FIXED64);
        ensureCapacity(Long.BYTES);
        long bits = Double.doubleToRawLongBits(value);
        for (int place = 0; place < Long.BYTES; place++) {
            bytes[size++] = (byte) bits;
            bits >>>= Byte.SIZE;
        }
        return this;
    }

    /** Writes a nested message unless the value is null. */
    public <T> MessageWriter message(int field, @Nullable T value, BiConsumer<MessageWriter, T> fields) {
        if (value == null) {
            return this;
        }
        tag(field, LENGTH);
        int start = size;
        fields.accept(this, value);
        int length = size - start;
        int lengthSize = sizeOf(length);
        ensureCapacity(lengthSize);
        System.arraycopy(bytes, start, bytes, start + lengthSize, length);
        size = start;
        varint(length);
        size += length;
        return this;
    }

    /** Writes an empty nested message. */
    public MessageWriter empty(int field) {
        tag(field, LENGTH);
        varint(0);
        return this;
    }

    /** Writes a repeated message field. */
    public <T> MessageWriter messages(int field, @Nullable List<T> values, BiConsumer<MessageWriter, T> fields) {
        if (values != null) {
            values.forEach(value -> message(field, value, fields));
        }
        return this;
    }

    /** Writes a {@code map<string, string>} field. */
    public MessageWriter textMap(int field, @Nullable Map<String, String> values) {
        return map(field, values, (out, value) -> out.text(2, value));
    }

    /**
     * Writes a map field with string keys.
     *
     * @param value writes an entry's value as field 2
     */
    public <T extends @Nullable Object> MessageWriter map(
            int field, @Nullable Map<String, T> values, BiConsumer<MessageWriter, T> value) {
        if (values != null) {
            values.forEach((key, each) -> message(field, key, (out, name) -> {
                out.text(1, name);
                value.accept(out, each);
            }));
        }
        return this;
    }

    private MessageWriter bytes(int field, byte[] value) {
        tag(field, LENGTH);
        varint(value.length);
        ensureCapacity(value.length);
        System.arraycopy(value, 0, bytes, size, value.length);
        size += value.length;
        return this;
    }

    private void tag(int field, int type) {
        varint((long) field << 3 | type);
    }

    private void varint(long value) {
        ensureCapacity(10);
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            bytes[size++] = (byte) (rest & 0x7F | 0x80);
            rest >>>= 7;
        }
        bytes[size++] = (byte) rest;
    }

    private static int sizeOf(int value) {
        int needed = 1;
        for (int rest = value >>> 7; rest != 0; rest >>>= 7) {
            needed++;
        }
        return needed;
    }

    private void ensureCapacity(int more) {
        if (bytes.length - size < more) {
            bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, size + more));
        }
    }
}
