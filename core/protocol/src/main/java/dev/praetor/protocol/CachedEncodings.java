package dev.praetor.protocol;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Caches a result's encodings for the lifetime of the result. Only the first few are cached, because clients can
 * request any number of variants. Thread-safe.
 */
public final class CachedEncodings implements Encodings {

    private static final int MAX_ENCODINGS = 16;

    private final Map<Object, byte[]> encodings = new ConcurrentHashMap<>();

    @Override
    public byte[] get(Object variant, Supplier<byte[]> encoder) {
        byte[] cached = encodings.get(variant);
        if (cached != null) {
            return cached;
        }
        return encodings.size() < MAX_ENCODINGS
                ? encodings.computeIfAbsent(variant, _ -> encoder.get())
                : encoder.get();
    }

    @Override
    public boolean contains(Object variant) {
        return encodings.containsKey(variant);
    }
}
