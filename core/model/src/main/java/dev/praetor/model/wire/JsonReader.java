package dev.praetor.model.wire;

import dev.praetor.base.Bytes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Feeds a JSON value to a {@link Codec}. One implementation parses text like Go's {@code encoding/json};
 * {@link LooseReader} walks an already parsed tree with the weak typing used for configuration.
 *
 * <p>Methods that take a current value return it if the input is absent or has the wrong type. Not thread-safe.
 */
public interface JsonReader {

    /**
     * Decodes the first value in the input.
     *
     * @throws JsonException with Go's message if it is missing or invalid
     */
    static <T> T decode(byte[] input, Codec<T> codec, JsonMode mode) {
        return JsonTextReader.decode(input, codec, mode);
    }

    /**
     * Decodes the first value and merges it into {@code onto}. Skips a leading byte-order mark, because clients send
     * files verbatim.
     *
     * @throws JsonException with Go's message if the value is missing or invalid
     */
    static <T> T decode(byte[] body, Codec<T> codec, JsonMode mode, T onto) {
        return decode(body, codec, mode, onto, DecodeBudget.unlimited());
    }

    /**
     * Like {@link #decode(byte[], Codec, JsonMode, Object)}, for untrusted input.
     *
     * @throws dev.praetor.base.memory.MemoryLimitException if decoding needs more memory than the budget allows
     */
    static <T> T decode(byte[] body, Codec<T> codec, JsonMode mode, T onto, DecodeBudget budget) {
        return JsonTextReader.decode(body, codec, mode, onto, budget);
    }

    /**
     * Decodes the entire input as one value, like Go's {@code Unmarshal}.
     *
     * @throws JsonException with Go's message if the value is missing, invalid or followed by more data
     */
    static <T> T decodeWhole(byte[] input, Codec<T> codec, JsonMode mode) {
        return JsonTextReader.decodeWhole(input, codec, mode);
    }

    /** Records an error, unless there already is one. */
    void note(String message);

    /** Enters an object. For any other value, records an error, skips it and returns false. */
    boolean beginObject(JsonFields fields);

    /** The position of the next field that the struct knows; -1 when the object has ended. */
    int nextField();

    String string(String current, String goType);

    Bytes rawString(Bytes current, String goType);

    boolean bool(boolean current, String goType);

    /** Reads a Go {@code int}. A value beyond 32 bits gets the error that Go gives beyond 64. */
    int int32(int current, String goType);

    long int64(long current, String goType);

    long uint64(long current, String goType);

    double float64(double current, String goType);

    default float float32(float current, String goType) {
        return (float) float64(current, goType);
    }

    /** Reads a Go duration string, or nanoseconds with the fraction dropped. Any other value is zero, not an error. */
    Duration duration(Duration current, String goType);

    /** Like {@link #duration}, but interprets values below 1000 ns as seconds. */
    Duration durationOrSeconds(Duration current, String goType);

    /** Reads an RFC 3339 time. Any other value fails immediately, overriding earlier errors. */
    Instant time(Instant current, String goType);

    /** A byte slice from base64. */
    @Nullable
    Bytes bytes(@Nullable Bytes current, String goType);

    <T extends @Nullable Object> @Nullable List<T> list(@Nullable List<T> current, Codec<T> codec, String goType);

    <T extends @Nullable Object> @Nullable Map<String, T> map(
            @Nullable Map<String, T> current, Codec<T> codec, String goType);

    /** Reads a free-form value: null, a string, a boolean, a {@link Double}, a list or a map. */
    @Nullable
    Object any();

    /** Consumes the next value if it is {@code null}, and returns whether it was. */
    boolean isNull();

    /** Skips the next value at any depth. */
    void skip();

    /** Records a type mismatch and skips the value. */
    void wrongType(String goType);

    default @Nullable Duration durationPointer(@Nullable Duration current, String goType) {
        return isNull() ? null : duration(current == null ? Duration.ZERO : current, goType);
    }

    default @Nullable Instant timePointer(@Nullable Instant current, String goType) {
        return isNull() ? null : time(GoTime.ZERO, goType);
    }

    default @Nullable String stringPointer(@Nullable String current, String goType) {
        return isNull() ? null : string(current == null ? "" : current, goType);
    }

    default @Nullable Boolean boolPointer(@Nullable Boolean current, String goType) {
        return isNull() ? null : bool(current != null && current, goType);
    }

    default @Nullable Integer int32Pointer(@Nullable Integer current, String goType) {
        return isNull() ? null : int32(current == null ? 0 : current, goType);
    }

    default @Nullable Double float64Pointer(@Nullable Double current, String goType) {
        return isNull() ? null : float64(current == null ? 0 : current, goType);
    }

    /** A value of another codec. */
    default <T extends @Nullable Object> T value(T current, Codec<T> codec) {
        return isNull() ? current : codec.readJson(this, current);
    }

    /** A value of another codec behind a Go pointer. */
    default <T> @Nullable T nullable(@Nullable T current, Codec<T> codec) {
        return isNull() ? null : codec.readJson(this, current == null ? codec.zero() : current);
    }
}
