package dev.praetor.model.wire;

import org.jspecify.annotations.Nullable;

/**
 * The JSON and msgpack encodings of one type. Usually generated from a record as {@code <Name>Codec.INSTANCE};
 * irregular records have hand-written codecs, and {@link Codecs} covers scalars, lists and maps. Stateless and
 * thread-safe.
 */
public interface Codec<T extends @Nullable Object> {

    /** Returns the Go zero value. */
    T zero();

    /** The Go type, as errors about the whole value print it. */
    String goType();

    /** Appends the value as Go's {@code encoding/json} would print it, compact. */
    void writeJson(T value, JsonWriter out);

    /**
     * Reads one value and merges it into {@code current}, as Go does: absent keys leave their fields unchanged. The
     * reader's mode decides whether unknown keys are errors. A type mismatch changes nothing and is recorded by the
     * reader with Go's message; {@link JsonReader#decode} throws the first recorded error.
     */
    T readJson(JsonReader in, T current);

    /** Appends the value in the dialect of Consul's RPC (wire-rpc.md section 3.1). */
    void writeMsgpack(T value, MsgpackWriter out);

    /**
     * Reads one value at the reader's position; missing keys are zero values, unknown keys are skipped.
     *
     * @throws MsgpackException when the input is not that type or breaks a limit
     */
    T readMsgpack(MsgpackReader in);
}
