package dev.praetor.server.auth.remote;

import dev.praetor.base.memory.BoundedCache;
import dev.praetor.base.memory.HeapShare;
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

    private final BoundedCache<String, Entry<T>> entries;
    private final ToLongFunction<T> sizeOf;

    /**
     * A cached response.
     *
     * @param value {@code null} if the server had nothing under the ID
     * @param receivedNanos when it arrived, in the agent's monotonic time
     */
    record Entry<T>(@Nullable T value, long receivedNanos) {}

    AclCache(ToLongFunction<T> sizeOf) {
        this(sizeOf, HeapShare.REMOTE_ACLS.bytes());
    }

    AclCache(ToLongFunction<T> sizeOf, long maxBytes) {
        this.sizeOf = sizeOf;
        this.entries = new BoundedCache<>(MAX_ENTRIES, HeapShare.REMOTE_ACLS, maxBytes, this::trim);
    }

    private void trim() {
        entries.trim(_ -> true);
    }

    @Nullable
    Entry<T> get(String key) {
        return entries.get(key);
    }

    void put(String key, @Nullable T value, long nowNanos) {
        long size = ENTRY_OVERHEAD_BYTES + 2L * key.length() + (value == null ? 0 : sizeOf.applyAsLong(value));
        entries.put(key, new Entry<>(value, nowNanos), size);
    }

    void remove(String key) {
        entries.remove(key);
    }
}
