package dev.praetor.agent.http;

import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;

/** Decodes JSON request bodies. */
public final class JsonBody {
    public static final String DECODE_FAILED = "Request decode failed: ";

    private JsonBody() {}

    /**
     * Decodes the body, rejecting unknown keys.
     *
     * @throws HttpError 400 with {@code prefix} and Go's error message
     */
    public static <T> T strict(Request request, Codec<T> codec, String prefix) {
        return strict(request, codec, prefix, codec.zero());
    }

    /**
     * Decodes the body, taking missing keys from {@code defaults} and rejecting unknown keys.
     *
     * @throws HttpError 400 with {@code prefix} and Go's error message
     */
    public static <T> T strict(Request request, Codec<T> codec, String prefix, T defaults) {
        return read(request, codec, JsonMode.STRICT, prefix, defaults);
    }

    /**
     * Decodes the body, taking missing keys from {@code defaults} and skipping unknown keys.
     *
     * @throws HttpError 400 with Go's error message
     */
    public static <T> T lenient(Request request, Codec<T> codec, T defaults) {
        return read(request, codec, JsonMode.LENIENT, DECODE_FAILED, defaults);
    }

    private static <T> T read(Request request, Codec<T> codec, JsonMode mode, String prefix, T defaults) {
        try {
            return JsonReader.decode(request.body(), codec, mode, defaults, request.decodeBudget());
        } catch (JsonException cause) {
            throw new HttpError(400, prefix + cause.getMessage());
        }
    }
}
