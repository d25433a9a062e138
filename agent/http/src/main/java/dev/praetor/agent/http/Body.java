package dev.praetor.agent.http;

import dev.praetor.base.memory.Headroom;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.Encodings;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A response body before indentation or compression.
 *
 * @param encodings caches the encodings of this body (indented, compressed) for all clients that get the same result
 * @param key the key of these bytes in {@code encodings}
 * @param encoder produces the bytes
 * @param writer writes the same JSON in any layout, or {@code null} if only the bytes are available
 */
public record Body(
        Encodings encodings,
        Object key,
        Supplier<byte[]> encoder,
        @Nullable Consumer<JsonWriter> writer) {
    private static final String INDENTATION = "    ";
    private static final byte[] NO_BYTES = {};

    /** The key of bytes that already exist and belong to a single response. */
    private record UnsharedKey(int length) {}

    /** The key of an encoding that the server derives from a body. */
    private record DerivedKey(Object key, String transformation) {}

    public static final Body EMPTY = of(NO_BYTES);

    /** Wraps bytes that belong to a single response. They must not be modified afterwards. */
    public static Body of(byte[] bytes) {
        return new Body(Encodings.NONE, new UnsharedKey(bytes.length), () -> bytes, null);
    }

    /** Returns a JSON body that is encoded when it is first needed. */
    static Body json(Encodings encodings, Object key, Consumer<JsonWriter> writer) {
        return new Body(encodings, key, () -> JsonWriter.encode(writer), writer);
    }

    /** Returns the bytes, which are shared and must not be modified. */
    public byte[] bytes() {
        return encodings.get(key, encoder);
    }

    /** Returns the length, or -1 if the body has not been encoded yet. */
    int knownLength() {
        if (key instanceof UnsharedKey(int length)) {
            return length;
        }
        return encodings.contains(key) ? bytes().length : -1;
    }

    /** Whether the bytes are cached for other clients that get the same result. */
    boolean isShared() {
        return !encodings.equals(Encodings.NONE);
    }

    /** Returns an encoding derived from this one and cached with it. */
    Body derived(String transformation, Supplier<byte[]> function) {
        return new Body(encodings, new DerivedKey(key, transformation), function, null);
    }

    /** Returns this JSON body with indentation, and optionally with a trailing newline unless it is empty. */
    Body indented(boolean newline) {
        return derived(newline ? "indented+newline" : "indented", () -> {
            byte[] json = writer == null
                    ? JsonWriter.indent(encoder.get(), INDENTATION)
                    : JsonWriter.encode(writer, INDENTATION.length());
            return newline && json.length > 0 ? withNewline(json) : json;
        });
    }

    private static byte[] withNewline(byte[] json) {
        Headroom.PROCESS.require(json.length, "the response");
        byte[] line = Arrays.copyOf(json, json.length + 1);
        line[json.length] = '\n';
        return line;
    }
}
