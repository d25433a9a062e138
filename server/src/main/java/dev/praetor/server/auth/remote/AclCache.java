package dev.praetor.server.auth.remote;

import dev.praetor.base.memory.HeapShare;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Caches ACL responses by ID or secret. Bounded in entries and in bytes; evicts the least recently used entry when
 * full. Thread-safe.
 */
final class AclCache<T> {

    private static final int MAX_ENTRIES = 16_384;

    /** The size of an entry without its key and value, in bytes. */
    private static final int ENTRY_OVERHEAD_BYTES = 192;

    private final Map<String, Entry<T>> entries = new LinkedHashMap<>(16, 0.75f, true);
    private final ToLongFunction<T> sizeOf;
    private final long maxBytes;
    private long bytes;

    /**
     * A cached response.
     *
     * @param value {@code null} if the server had nothing under the ID
     * @param receivedNanos when it arrived, in the agent's monotonic time
     * @param size of the whole entry, in bytes
     */
    record Entry<T>(@Nullable T value, long receivedNanos, long size) {}

    /** A cache that uses at most a sixteenth of the heap. */
    AclCache(ToLongFunction<T> sizeOf) {
        this(sizeOf, HeapShare.of(16));
    }

    AclCache(ToLongFunction<T> sizeOf, long maxBytes) {
        this.sizeOf = sizeOf;
        this.maxBytes = maxBytes;
    }

    synchronized @Nullable Entry<T> get(String key) {
        return entries.get(key);
    }

    synchronized void put(String key, @Nullable T value, long nowNanos) {
        long size = ENTRY_OVERHEAD_BYTES + 2L * key.length() + (value == null ? 0 : sizeOf.applyAsLong(value));
        Entry<T> replaced = entries.put(key, new Entry<>(value, nowNanos, size));
        bytes += size - (replaced == null ? 0 : replaced.size());
        // The new entry always stays: callers read it back.
        while (entries.size() > MAX_ENTRIES || (bytes > maxBytes && entries.size() > 1)) {
            remove(entries.keySet().iterator().next());
        }
    }

    synchronized void remove(String key) {
        Entry<T> removed = entries.remove(key);
        if (removed != null) {
            bytes -= removed.size();
        }
    }
}
