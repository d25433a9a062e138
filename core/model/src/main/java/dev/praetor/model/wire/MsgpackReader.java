package dev.praetor.model.wire;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoUtf8;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the msgpack dialect of Consul's RPC (wire-rpc.md section 3.1). Nil and missing keys are zero values, any
 * integer encoding that fits is accepted, and unknown keys are skipped. Not thread-safe.
 *
 * <p>The length of a list or map is checked against the remaining input, and nesting is limited to {@link #MAX_DEPTH}.
 * Pass a {@link DecodeBudget} to bound the memory that untrusted input may allocate.
 *
 * <p>This class exceeds 500 lines because every msgpack type has a method here, and all share one cursor.
 */
public final class MsgpackReader {

    /** How deep values may nest. */
    static final int MAX_DEPTH = 1_100;

    /**
     * The maximum nesting depth of a request. It is below the general limit because log entries and responses wrap its
     * values in further levels and must still decode.
     */
    static final int MAX_REQUEST_DEPTH = 1_000;

    private final byte[] input;
    private final int end;
    private final DecodeBudget budget;
    private int at;
    private int depth;
    private Frame[] frames = new Frame[4];
    private @Nullable Consumer<String> unknownFields;

    /**
     * A struct being read: its fields, the number of members left, whether it is encoded as an array, and the next
     * expected index.
     */
    private static final class Frame {
        MsgpackFields fields;
        int remaining;
        int position;
        boolean keyless;

        Frame(MsgpackFields fields) {
            this.fields = fields;
        }
    }

    public MsgpackReader(byte[] input) {
        this(input, 0, input.length);
    }

    public MsgpackReader(byte[] input, int from, int to) {
        this(input, from, to, DecodeBudget.unlimited());
    }

    /** A reader whose methods throw {@link dev.praetor.base.memory.MemoryLimitException} when the budget is used up. */
    public MsgpackReader(byte[] input, DecodeBudget budget) {
        this(input, 0, input.length, budget);
    }

    /** A reader for a message from the network. One that needs too much memory fails like a malformed one. */
    public static MsgpackReader bounded(byte[] input, int from, int to) {
        return new MsgpackReader(
                input, from, to, DecodeBudget.forMessage(DecodeBudget.REQUEST_LIMIT, MsgpackException::new));
    }

    private MsgpackReader(byte[] input, int from, int to, DecodeBudget budget) {
        this.budget = budget;
        this.input = input;
        this.at = from;
        this.end = to;
    }

    /**
     * Decodes the first value in the input.
     *
     * @throws MsgpackException if it is missing or invalid
     */
    public static <T> T decode(byte[] input, Codec<T> codec) {
        return new MsgpackReader(input).value(codec, codec.zero());
    }

    /**
     * Reports each unknown field that is skipped although it has a value other than Go's zero value, also in {@link
     * #nested} readers.
     *
     * @param listener receives the field's path from the outermost struct, such as {@code Service.Proxy.Mode}, without
     *     list positions and map keys. The last name comes from the input, and may be long
     */
    public MsgpackReader reportingUnknownFields(Consumer<String> listener) {
        unknownFields = listener;
        return this;
    }

    /** Where the next value begins. */
    public int position() {
        return at;
    }

    public boolean hasRemaining() {
        return at < end;
    }

    /** Returns a reader that starts at this one's position and shares its budget, to read the next value twice. */
    public MsgpackReader fork() {
        return new MsgpackReader(input, at, end, budget);
    }

    /** Enters a struct; false for nil, which stands for its zero value. */
    public boolean beginStruct(MsgpackFields fields) {
        int type = readByte();
        if (type == 0xc0) {
            return false;
        }
        int count;
        boolean keyless = false;
        if (isMap(type)) {
            count = mapCount(type);
        } else if (isArray(type)) {
            count = arrayCount(type);
            keyless = true;
        } else {
            throw decodeError(
                    "Only encoded map or array can be decoded into a struct. (valueType: " + valueType(type) + ")");
        }
        budget.chargeStruct(fields.count());
        enter();
        if (depth >= frames.length) {
            frames = Arrays.copyOf(frames, Math.max(frames.length * 2, depth + 1));
        }
        Frame frame = frames[depth];
        if (frame == null) {
            frame = new Frame(fields);
            frames[depth] = frame;
        }
        frame.fields = fields;
        frame.remaining = count;
        frame.position = 0;
        frame.keyless = keyless;
        return true;
    }

    /** Returns the sorted index of the next known field, or -1 at the end of the struct. */
    public int nextField() {
        Frame frame = frames[depth];
        while (frame.remaining > 0) {
            frame.remaining--;
            if (frame.keyless) {
                if (frame.position < frame.fields.count()) {
                    return frame.fields.declared(frame.position++);
                }
                skipUnknown(at, at);
                continue;
            }
            int size = rawLength(readByte());
            int from = at;
            at += size;
            int found = frame.fields.find(input, from, at, frame.position);
            if (found >= 0) {
                frame.position = found + 1;
                return found;
            }
            skipUnknown(from, at);
        }
        frame.position = 0;
        depth--;
        return -1;
    }

    /** Skips the value of the unknown key that the input has in this range. */
    private void skipUnknown(int keyFrom, int keyTo) {
        int from = at;
        skip();
        if (unknownFields != null && !EmptyValues.isEmpty(input, from, at)) {
            unknownFields.accept(path(depth - 1) + GoUtf8.decode(input, keyFrom, keyTo));
        }
    }

    /** Returns the fields that are being read down to a depth, each followed by a dot. */
    private String path(int maxDepth) {
        StringBuilder path = new StringBuilder();
        for (int level = 1; level <= maxDepth && level < frames.length; level++) {
            Frame frame = frames[level];
            // A list or map has no frame, or that of a struct that has ended.
            if (frame != null && frame.position > 0) {
                int field = frame.position - 1;
                path.append(frame.fields.name(frame.keyless ? frame.fields.declared(field) : field))
                        .append('.');
            }
        }
        return path.toString();
    }

    public String string() {
        int type = readByte();
        if (type == 0xc0) {
            return "";
        }
        int size = rawLength(type);
        budget.chargeString(size);
        at += size;
        return GoUtf8.decode(input, at - size, at);
    }

    public Bytes rawString() {
        int type = readByte();
        if (type == 0xc0) {
            return Bytes.EMPTY;
        }
        int size = rawLength(type);
        budget.chargeBytes(size);
        at += size;
        return Bytes.copyOf(input, at - size, at);
    }

    public @Nullable Bytes bytes() {
        int type = peek();
        if (type == 0xc0) {
            at++;
            return null;
        }
        if (isArray(type)) {
            return bytesOfNumbers();
        }
        at++;
        int size = type == 0xc4
                ? readBigEndian(1)
                : type == 0xc5 ? readBigEndian(2) : type == 0xc6 ? length32() : rawLength(type);
        require(size);
        budget.chargeBytes(size);
        at += size;
        return Bytes.copyOf(input, at - size, at);
    }

    private Bytes bytesOfNumbers() {
        int size = arrayCount(readByte());
        budget.chargeBytes(size);
        byte[] bytes = new byte[size];
        for (int index = 0; index < bytes.length; index++) {
            bytes[index] = (byte) uint64();
        }
        return Bytes.wrap(bytes);
    }

    public boolean bool() {
        int type = readByte();
        return switch (type) {
            case 0xc0, 0xc2, 0x00 -> false;
            case 0xc3, 0x01 -> true;
            default ->
                throw decodeError("Invalid single-byte value for bool: Unrecognized descriptor byte: " + hex(type));
        };
    }

    public int int32() {
        long value = int64();
        if (value != (int) value) {
            throw decodeError("Overflow int value: " + value);
        }
        return (int) value;
    }

    public long int64() {
        int type = readByte();
        if (type < 0x80) {
            return type;
        }
        if (type >= 0xe0) {
            return (byte) type;
        }
        return switch (type) {
            case 0xc0 -> 0;
            case 0xcc -> readBigEndian(1);
            case 0xcd -> readBigEndian(2);
            case 0xce -> long32();
            case 0xcf -> signed(long64());
            case 0xd0 -> (byte) readBigEndian(1);
            case 0xd1 -> (short) readBigEndian(2);
            case 0xd2 -> readBigEndian(4);
            case 0xd3 -> long64();
            default ->
                throw decodeError("Unhandled single-byte integer value: Unrecognized descriptor byte: " + hex(type));
        };
    }

    private static long signed(long value) {
        if (value < 0) {
            throw decodeError("Overflow int value: " + Long.toUnsignedString(value));
        }
        return value;
    }

    public long uint64() {
        int type = readByte();
        if (type < 0x80) {
            return type;
        }
        return switch (type) {
            case 0xc0 -> 0;
            case 0xcc -> readBigEndian(1);
            case 0xcd -> readBigEndian(2);
            case 0xce -> long32();
            case 0xcf -> long64();
            case 0xd0 -> unsigned((byte) readBigEndian(1));
            case 0xd1 -> unsigned((short) readBigEndian(2));
            case 0xd2 -> unsigned(readBigEndian(4));
            case 0xd3 -> unsigned(long64());
            default -> {
                if (type >= 0xe0) {
                    yield unsigned((byte) type);
                }
                throw decodeError(
                        "Unhandled single-byte unsigned integer value: Unrecognized descriptor byte: " + hex(type));
            }
        };
    }

    private static long unsigned(long value) {
        if (value < 0) {
            throw decodeError("Assigning negative signed value: " + value + ", to unsigned type");
        }
        return value;
    }

    public double float64() {
        int type = peek();
        if (type == 0xca) {
            at++;
            return Float.intBitsToFloat((int) long32());
        }
        if (type == 0xcb) {
            at++;
            return Double.longBitsToDouble(long64());
        }
        if (type == 0xcf) {
            at++;
            long value = long64();
            return value >= 0 ? value : new BigInteger(Long.toUnsignedString(value)).doubleValue();
        }
        return int64();
    }

    public float float32() {
        return (float) float64();
    }

    public Duration duration() {
        return Duration.ofNanos(int64());
    }

    public @Nullable Duration durationPointer() {
        return isNil() ? null : duration();
    }

    /** Reads a time. Nil is {@link GoTime#ZERO}. */
    public Instant time() {
        return isNil() ? GoTime.ZERO : GoTime.decode(rawString());
    }

    public @Nullable Instant timePointer() {
        return isNil() ? null : GoTime.decode(rawString());
    }

    public @Nullable String stringPointer() {
        return isNil() ? null : string();
    }

    public @Nullable Boolean boolPointer() {
        return isNil() ? null : (Boolean) bool();
    }

    public @Nullable Integer int32Pointer() {
        return isNil() ? null : (Integer) int32();
    }

    public @Nullable Double float64Pointer() {
        return isNil() ? null : (Double) float64();
    }

    /** A value of another codec; nil is its zero value. */
    public <T extends @Nullable Object> T value(Codec<T> codec, T zero) {
        return isNil() ? zero : codec.readMsgpack(this);
    }

    public <T> @Nullable T nullable(Codec<T> codec) {
        return isNil() ? null : codec.readMsgpack(this);
    }

    public <T extends @Nullable Object> @Nullable List<T> list(Codec<T> codec) {
        int type = readByte();
        if (type == 0xc0) {
            return null;
        }
        int count = arrayCount(type);
        enterContainer();
        List<T> values = new ArrayList<>(Math.min(count, 64));
        for (int index = 0; index < count; index++) {
            values.add(element(codec));
        }
        depth--;
        return Collections.unmodifiableList(values);
    }

    public <T extends @Nullable Object> @Nullable Map<String, T> map(Codec<T> codec) {
        int type = readByte();
        if (type == 0xc0) {
            return null;
        }
        int count = mapCount(type);
        enterContainer();
        SortedStringMap.Collector<T> values = new SortedStringMap.Collector<>();
        for (int index = 0; index < count; index++) {
            values.put(string(), element(codec));
        }
        depth--;
        return values.finish();
    }

    /**
     * Reads a free-form value: null, a string, a boolean, a {@link Long} or larger {@link BigInteger}, a
     * {@link Double}, a list or a map with string keys.
     */
    public @Nullable Object any() {
        int type = peek();
        if (isMap(type)) {
            return anyMap();
        }
        if (isArray(type)) {
            return anyList();
        }
        return switch (type) {
            case 0xc0 -> {
                at++;
                yield null;
            }
            case 0xc2, 0xc3 -> bool();
            case 0xca, 0xcb -> float64();
            case 0xcf -> anyUnsigned();
            case 0xc4, 0xc5, 0xc6 -> bytes();
            default -> isInteger(type) ? (Object) int64() : string();
        };
    }

    private Object anyUnsigned() {
        long value = uint64();
        return value >= 0 ? (Object) value : new BigInteger(Long.toUnsignedString(value));
    }

    private static boolean isInteger(int type) {
        return type < 0x80 || type >= 0xe0 || (type >= 0xcc && type <= 0xd3);
    }

    private Map<String, @Nullable Object> anyMap() {
        int count = mapCount(readByte());
        enterContainer();
        SortedStringMap.Collector<@Nullable Object> values = new SortedStringMap.Collector<>();
        for (int index = 0; index < count; index++) {
            budget.charge(DecodeBudget.ELEMENT);
            values.put(string(), any());
        }
        depth--;
        return values.finish();
    }

    private List<@Nullable Object> anyList() {
        int count = arrayCount(readByte());
        enterContainer();
        List<@Nullable Object> values = new ArrayList<>(Math.min(count, 64));
        for (int index = 0; index < count; index++) {
            budget.charge(DecodeBudget.ELEMENT);
            values.add(any());
        }
        depth--;
        return Collections.unmodifiableList(values);
    }

    /** Reads a map with non-string keys. Nil is an empty map. */
    public <K, V> void entries(Codec<K> keys, Codec<V> values, BiConsumer<K, V> consumer) {
        int type = readByte();
        if (type == 0xc0) {
            return;
        }
        int count = mapCount(type);
        enterContainer();
        for (int index = 0; index < count; index++) {
            K key = element(keys);
            consumer.accept(key, element(values));
        }
        depth--;
    }

    /** Returns a reader for a value written by {@link MsgpackWriter#nested}. */
    public MsgpackReader nested() {
        MsgpackReader inner = new MsgpackReader(rawString().array(), budget);
        Consumer<String> listener = unknownFields;
        return listener == null ? inner : inner.reportingUnknownFields(field -> listener.accept(path(depth) + field));
    }

    /** Consumes the next value if it is nil, and returns whether it was. */
    public boolean isNil() {
        if (peek() != 0xc0) {
            return false;
        }
        at++;
        return true;
    }

    /** Skips the next value at any depth. */
    public void skip() {
        for (long remaining = 1; remaining > 0; remaining--) {
            remaining += skipOne();
        }
    }

    /** Skips one header and its payload, and returns the number of nested values that follow. */
    long skipOne() {
        int type = readByte();
        if (isMap(type)) {
            return 2L * mapCount(type);
        }
        if (isArray(type)) {
            return arrayCount(type);
        }
        int size = switch (type) {
            case 0xcc, 0xd0 -> 1;
            case 0xcd, 0xd1 -> 2;
            case 0xca, 0xce, 0xd2 -> 4;
            case 0xcb, 0xcf, 0xd3 -> 8;
            case 0xc4 -> readBigEndian(1);
            case 0xc5 -> readBigEndian(2);
            case 0xc6 -> length32();
            case 0xd4 -> 2;
            case 0xd5 -> 3;
            case 0xd6 -> 5;
            case 0xd7 -> 9;
            case 0xd8 -> 17;
            case 0xc7 -> 1 + readBigEndian(1);
            case 0xc8 -> 1 + readBigEndian(2);
            case 0xc9 -> Math.addExact(1, length32());
            case 0xc0, 0xc2, 0xc3 -> 0;
            default -> type < 0x80 || type >= 0xe0 ? 0 : rawLength(type);
        };
        require(size);
        at += size;
        return 0;
    }

    private <T extends @Nullable Object> T element(Codec<T> codec) {
        budget.charge(peek() == 0xc0 ? DecodeBudget.NULL_ELEMENT : DecodeBudget.ELEMENT);
        return value(codec, codec.zero());
    }

    private void enterContainer() {
        budget.charge(DecodeBudget.CONTAINER);
        enter();
    }

    private void enter() {
        depth++;
        if (depth > budget.maxDepth()) {
            throw decodeError("exceeded max depth");
        }
    }

    static boolean isMap(int type) {
        return (type & 0xf0) == 0x80 || type == 0xde || type == 0xdf;
    }

    private static boolean isArray(int type) {
        return (type & 0xf0) == 0x90 || type == 0xdc || type == 0xdd;
    }

    private int mapCount(int type) {
        int count =
                (type & 0xf0) == 0x80 ? type & 15 : type == 0xde ? readBigEndian(2) : type == 0xdf ? length32() : -1;
        if (count < 0) {
            throw unrecognized(type);
        }
        if (count > (end - at) / 2) {
            throw truncated();
        }
        return count;
    }

    private int arrayCount(int type) {
        int count =
                (type & 0xf0) == 0x90 ? type & 15 : type == 0xdc ? readBigEndian(2) : type == 0xdd ? length32() : -1;
        if (count < 0) {
            throw unrecognized(type);
        }
        require(count);
        return count;
    }

    /** Reads the length of a string and checks that the input holds that many bytes. */
    private int rawLength(int type) {
        int size;
        if ((type & 0xe0) == 0xa0) {
            size = type & 31;
        } else if (type == 0xda) {
            size = readBigEndian(2);
        } else if (type == 0xdb) {
            size = length32();
        } else if (type == 0xd9) {
            size = readBigEndian(1);
        } else {
            throw unrecognized(type);
        }
        require(size);
        return size;
    }

    private static MsgpackException unrecognized(int type) {
        return decodeError("readContainerLen: Unrecognized descriptor byte: hex: " + hex(type) + ", dec: " + type);
    }

    private static String hex(int type) {
        return Integer.toHexString(type);
    }

    /** The number by which Go's codec library names a kind of value. */
    private static int valueType(int type) {
        if (type < 0x80 || (type >= 0xcc && type <= 0xcf)) {
            return 3;
        }
        if (type >= 0xe0 || (type >= 0xd0 && type <= 0xd3)) {
            return 2;
        }
        return switch (type) {
            case 0xc2, 0xc3 -> 5;
            case 0xca, 0xcb -> 4;
            case 0xc4, 0xc5, 0xc6 -> 7;
            default -> 6;
        };
    }

    private int peek() {
        require(1);
        return input[at] & 0xff;
    }

    private int readByte() {
        require(1);
        return input[at++] & 0xff;
    }

    private int readBigEndian(int size) {
        require(size);
        int value = 0;
        for (int index = 0; index < size; index++) {
            value = (value << 8) | (input[at++] & 0xff);
        }
        return value;
    }

    private long long32() {
        return readBigEndian(4) & 0xffff_ffffL;
    }

    private int length32() {
        long size = long32();
        if (size > end - at) {
            throw truncated();
        }
        return (int) size;
    }

    private long long64() {
        long high = long32();
        return high << 32 | long32();
    }

    private void require(int size) {
        if (end - at < size) {
            throw truncated();
        }
    }

    private static MsgpackException decodeError(String reason) {
        return new MsgpackException("codec.decoder: " + reason);
    }

    private static MsgpackException truncated() {
        return new MsgpackException("unexpected EOF");
    }
}
