package dev.praetor.agent.http;

import dev.praetor.protocol.Encodings;
import java.util.function.Supplier;

/**
 * A response body before indentation or compression.
 *
 * @param encodings caches the encodings of this body (indented, compressed) for all clients that get the same result
 * @param form the key of these bytes in {@code encodings}
 * @param encoder produces the bytes
 */
public record Body(Encodings encodings, Object form, Supplier<byte[]> encoder) {
    private static final byte[] NOTHING = {};

    /** The key of bytes that already exist and belong to a single response. */
    private record Own(int length) {}

    /** The key of an encoding that the server derives from a body. */
    private record Derived(Object form, String transformation) {}

    public static final Body EMPTY = of(NOTHING);

    /** Wraps bytes that belong to a single response. They must not be modified afterwards. */
    public static Body of(byte[] bytes) {
        return new Body(Encodings.NONE, new Own(bytes.length), () -> bytes);
    }

    /** Returns the bytes, which are shared and must not be modified. */
    public byte[] bytes() {
        return encodings.get(form, encoder);
    }

    /** Returns the length, or -1 if the body has not been encoded yet. */
    int knownLength() {
        if (form instanceof Own(int length)) {
            return length;
        }
        return encodings.contains(form) ? bytes().length : -1;
    }

    /** Whether the bytes are cached for other clients that get the same result. */
    boolean isShared() {
        return !encodings.equals(Encodings.NONE);
    }

    /** Returns an encoding derived from this one and cached with it. */
    Body derived(String transformation, Supplier<byte[]> function) {
        return new Body(encodings, new Derived(form, transformation), function);
    }
}
