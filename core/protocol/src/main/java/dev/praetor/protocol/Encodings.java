package dev.praetor.protocol;

import java.util.function.Supplier;

/**
 * Caches the encodings of one result. Each is computed once and shared by all readers. The caller's key must
 * cover the format and anything else that affects the bytes, such as a filter or address translation. Thread-safe.
 */
public interface Encodings {

    /**
     * Returns the bytes for a key, calling the encoder on a cache miss. The array is shared and must not be modified.
     */
    byte[] get(Object key, Supplier<byte[]> encoder);

    /** Returns whether the key is currently cached, so that {@link #get} is cheap. */
    default boolean contains(Object key) {
        return false;
    }

    /** Caches nothing. For results that are not shared. */
    Encodings NONE = (key, encoder) -> encoder.get();
}
