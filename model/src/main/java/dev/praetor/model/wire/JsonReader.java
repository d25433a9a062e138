package dev.praetor.model.wire;

import dev.praetor.base.Bytes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Hands the parts of a JSON value to a {@link Codec}, one after the other. There are two: one reads text as Go's {@code encoding/json} does, and
 * {@link LooseReader} takes a value apart that was read before, with the loose rules of configuration.
 *
 * <p>Methods that take a current value return it when there is nothing to take: nothing given, or of the wrong type. One thread.
 */
public interface JsonReader {

    /**
     * The value that a text begins with.
     *
     * @throws JsonException with Go's words when there is none, or it is not of that type
     */
    static <T> T decode(byte[] input, Codec<T> codec, JsonMode mode) {
        return JsonTextReader.decode(input, codec, mode);
    }

    /**
     * The value that a text begins with, decoded onto another: what the text does not give stays as it is there. A byte-order mark in front is passed
     * over: clients send files as they are.
     *
     * @throws JsonException with Go's words when there is none, or it is not of that type
     */
    static <T> T decode(byte[] sent, Codec<T> codec, JsonMode mode, T onto) {
        return decode(sent, codec, mode, onto, DecodeBudget.unlimited());
    }

    /**
     * Like {@link #decode(byte[], Codec, JsonMode, Object)}, for untrusted input.
     *
     * @throws dev.praetor.base.memory.MemoryLimitException if decoding needs more memory than the budget allows
     */
    static <T> T decode(byte[] sent, Codec<T> codec, JsonMode mode, T onto, DecodeBudget budget) {
        return JsonTextReader.decode(sent, codec, mode, onto, budget);
    }

    /**
     * The value that is a whole text, as Go's {@code Unmarshal} takes it.
     *
     * @throws JsonException with Go's words when there is none, more follows, or it is not of that type
     */
    static <T> T decodeWhole(byte[] input, Codec<T> codec, JsonMode mode) {
        return JsonTextReader.decodeWhole(input, codec, mode);
    }

    /** Notes an error, unless one is noted already. */
    void note(String message);

    /** Enters an object. Notes it when there is something else, takes that away and answers false. */
    boolean beginObject(JsonFields fields);

    /** The position of the next field that the struct knows; -1 when the object has ended. */
    int nextField();

    String string(String current, String goType);

    Bytes rawString(Bytes current, String goType);

    boolean bool(boolean current, String goType);

    /** A Go {@code int}; what does not fit into 32 bits is refused as Go refuses what does not fit into 64. */
    int int32(int current, String goType);

    long int64(long current, String goType);

    long uint64(long current, String goType);

    double float64(double current, String goType);

    default float float32(float current, String goType) {
        return (float) float64(current, goType);
    }

    /**
     * A duration as Go string, or as nanoseconds of which the fraction is dropped; anything else is no duration but no
     * error.
     */
    Duration duration(Duration current, String goType);

    /** As {@link #duration}, but what is given below 1000 ns is taken as that many seconds. */
    Duration durationOrSeconds(Duration current, String goType);

    /** A point in time as text of RFC 3339. Anything else ends the reading, whatever was noted before. */
    Instant time(Instant current, String goType);

    /** A byte slice from base64. */
    @Nullable
    Bytes bytes(@Nullable Bytes current, String goType);

    <T extends @Nullable Object> @Nullable List<T> list(@Nullable List<T> current, Codec<T> codec, String goType);

    <T extends @Nullable Object> @Nullable Map<String, T> map(
            @Nullable Map<String, T> current, Codec<T> codec, String goType);

    /** A free-form value: null, text, a boolean, a {@link Double} for every number, a list or a map by text of such. */
    @Nullable
    Object any();

    /** Whether the next value is {@code null}, which is then taken. */
    boolean isNull();

    /** Passes over the next value, however it is nested. */
    void skip();

    /** Notes that the next value is not of a type, and passes over it. */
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
