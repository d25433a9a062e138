package dev.praetor.model.wire;

import dev.praetor.base.Bytes;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the msgpack dialect of Consul's RPC (wire-rpc.md section 3.1). Strings and bytes use the old raw types, never
 * str8 or bin. Integers use the smallest encoding, unsigned if positive. Not thread-safe.
 */
public final class MsgpackWriter extends ValueWriter {

    private boolean omitsToken;

    public MsgpackWriter() {
        this(256);
    }

    /** A writer that leaves out the tokens of callers, as log entries do. */
    public static MsgpackWriter withoutToken() {
        MsgpackWriter writer = new MsgpackWriter();
        writer.omitsToken = true;
        return writer;
    }

    public MsgpackWriter(int expectedLength) {
        this(new byte[expectedLength]);
    }

    private MsgpackWriter(byte[] buffer) {
        super(buffer, false);
    }

    /** The length of a value's msgpack in bytes, computed without holding the encoding. */
    public static <T> long sizeOf(T value, Codec<T> codec) {
        MsgpackWriter out = new MsgpackWriter(SpareBuffer.take());
        out.countsOnly = true;
        out.value(value, codec);
        SpareBuffer.recycle(out.buffer);
        return out.discarded + out.length;
    }

    /** The msgpack of one value. */
    public static <T> byte[] encode(T value, Codec<T> codec) {
        MsgpackWriter out = new MsgpackWriter(SpareBuffer.take());
        codec.writeMsgpack(value, out);
        return out.finish();
    }

    /**
     * Encodes a value, but fails with {@link dev.praetor.base.memory.MemoryLimitException} instead of exhausting the heap.
     * For RPC messages only: the state machine and snapshots must not depend on free memory.
     */
    public static <T> byte[] encodeMessage(T value, Codec<T> codec, boolean omitToken) {
        MsgpackWriter out = new MsgpackWriter(SpareBuffer.take());
        out.checksHeadroom = true;
        out.omitsToken = omitToken;
        out.value(value, codec);
        return out.finish();
    }

    /** Writes one raw byte, such as the type that precedes a log entry. */
    public void rawByte(int value) {
        writeByte(value);
    }

    @Override
    public void nullValue() {
        writeByte(0xc0);
    }

    @Override
    public void bool(boolean value) {
        writeByte(value ? 0xc3 : 0xc2);
    }

    public void mapHeader(int count) {
        header(count, 0x80, 0xde, 0xdf);
    }

    public void arrayHeader(int count) {
        header(count, 0x90, 0xdc, 0xdd);
    }

    private void header(int count, int fix, int sixteen, int thirtyTwo) {
        if (count < 16) {
            writeByte(fix | count);
        } else if (count < 1 << 16) {
            writeByte(sixteen);
            writeBigEndian(count, 2);
        } else {
            writeByte(thirtyTwo);
            writeBigEndian(count, 4);
        }
    }

    /** Writes the header of a string and makes room for its bytes. */
    private void rawHeader(int size) {
        ensure(size + 5);
        if (size < 32) {
            buffer[length++] = (byte) (0xa0 | size);
            return;
        }
        if (size < 1 << 16) {
            buffer[length++] = (byte) 0xda;
        } else {
            buffer[length++] = (byte) 0xdb;
            buffer[length++] = (byte) (size >>> 24);
            buffer[length++] = (byte) (size >>> 16);
        }
        buffer[length++] = (byte) (size >>> 8);
        buffer[length++] = (byte) size;
    }

    /** A key of a struct: ASCII. */
    @SuppressWarnings("deprecation") // the name is ASCII, so the low bytes suffice
    public void key(String name) {
        int size = name.length();
        rawHeader(size);
        name.getBytes(0, size, buffer, length);
        length += size;
    }

    @Override
    public void int64(long value) {
        if (value >= 0) {
            uint64(value);
        } else if (value >= -32) {
            writeByte((int) value);
        } else if (value >= Byte.MIN_VALUE) {
            writeByte(0xd0);
            writeBigEndian(value, 1);
        } else if (value >= Short.MIN_VALUE) {
            writeByte(0xd1);
            writeBigEndian(value, 2);
        } else if (value >= Integer.MIN_VALUE) {
            writeByte(0xd2);
            writeBigEndian(value, 4);
        } else {
            writeByte(0xd3);
            writeBigEndian(value, 8);
        }
    }

    public void uint64(long value) {
        if (value < 0 || value > 0xffff_ffffL) {
            writeByte(0xcf);
            writeBigEndian(value, 8);
        } else if (value < 128) {
            writeByte((int) value);
        } else if (value < 256) {
            writeByte(0xcc);
            writeBigEndian(value, 1);
        } else if (value < 1 << 16) {
            writeByte(0xcd);
            writeBigEndian(value, 2);
        } else {
            writeByte(0xce);
            writeBigEndian(value, 4);
        }
    }

    @Override
    public void float32(float value) {
        writeByte(0xca);
        writeBigEndian(Float.floatToRawIntBits(value), Float.BYTES);
    }

    @Override
    public void float64(double value) {
        writeByte(0xcb);
        writeBigEndian(Double.doubleToRawLongBits(value), 8);
    }

    /** Writes the caller's token, or an empty string if this writer omits it. */
    public void callerToken(String token) {
        string(omitsToken ? "" : token);
    }

    @Override
    @SuppressWarnings("deprecation") // a string with one byte per character is ASCII, so the low bytes suffice
    public void string(String value) {
        int size = Utf8.length(value);
        rawHeader(size);
        if (size == value.length()) {
            value.getBytes(0, size, buffer, length);
            length += size;
            return;
        }
        length = Utf8.append(value, buffer, length);
    }

    @Override
    public void time(Instant value) {
        rawString(GoTime.encode(value));
    }

    public void rawString(Bytes value) {
        raw(value.array());
    }

    /** A byte slice; nil is not the same as empty. */
    public void bytes(@Nullable Bytes value) {
        if (value == null) {
            nullValue();
            return;
        }
        raw(value.array());
    }

    /** Writes a Go type with a custom binary encoding: nested msgpack, wrapped as raw bytes. */
    public void nested(Consumer<MsgpackWriter> content) {
        MsgpackWriter inner = new MsgpackWriter(SpareBuffer.take());
        inner.omitsToken = omitsToken;
        inner.checksHeadroom = checksHeadroom;
        content.accept(inner);
        raw(inner.finish());
    }

    /** Bytes in the raw family. */
    public void raw(byte[] value) {
        rawHeader(value.length);
        verbatim(value);
    }

    /** Msgpack that is already encoded. */
    public void verbatim(byte[] encoded) {
        append(encoded, 0, encoded.length);
    }

    public <T extends @Nullable Object> void value(T value, Codec<T> codec) {
        codec.writeMsgpack(value, this);
    }

    public <T> void nullable(@Nullable T value, Codec<T> codec) {
        if (value == null) {
            nullValue();
            return;
        }
        codec.writeMsgpack(value, this);
    }

    public <T extends @Nullable Object> void list(@Nullable List<T> values, Codec<T> codec) {
        if (values == null) {
            nullValue();
            return;
        }
        arrayHeader(values.size());
        for (T value : values) {
            codec.writeMsgpack(value, this);
        }
    }

    /** Writes a map in sorted order. Go's order is random, so any order is compatible. */
    public <T extends @Nullable Object> void map(@Nullable Map<String, T> values, Codec<T> codec) {
        if (values == null) {
            nullValue();
            return;
        }
        mapHeader(values.size());
        for (Map.Entry<String, T> entry : Maps.sortedEntries(values)) {
            string(entry.getKey());
            codec.writeMsgpack(entry.getValue(), this);
        }
    }

    /** Writes a free-form value: null, a string, a boolean, a number, a list or a map with string keys. */
    public void any(@Nullable Object value) {
        switch (value) {
            case null -> nullValue();
            case String text -> string(text);
            case Boolean flag -> bool(flag);
            case Double number -> float64(number);
            case Float number -> float64(number);
            case BigInteger number -> uint64(number.longValue());
            case Number number -> int64(number.longValue());
            case Bytes bytes -> raw(bytes.array());
            case List<?> list -> {
                arrayHeader(list.size());
                for (Object item : list) {
                    any(item);
                }
            }
            case Map<?, ?> map -> {
                mapHeader(map.size());
                for (Map.Entry<String, Object> entry : Maps.sortedFreeEntries(map)) {
                    string(entry.getKey());
                    any(entry.getValue());
                }
            }
            default -> throw new IllegalArgumentException("no msgpack encoding for a " + value.getClass());
        }
    }

    private void writeByte(int value) {
        ensure(1);
        buffer[length++] = (byte) value;
    }

    private void writeBigEndian(long value, int size) {
        ensure(size);
        for (int shift = (size - 1) * 8; shift >= 0; shift -= 8) {
            buffer[length++] = (byte) (value >>> shift);
        }
    }
}
