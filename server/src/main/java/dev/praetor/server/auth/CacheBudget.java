package dev.praetor.server.auth;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A memory limit shared by caches whose entries refer to each other: tokens to authorizers, and authorizers to parsed
 * rules. Evicting from only one of them would free nothing, so all are emptied when the limit is reached. Entries that
 * are still in use are rebuilt by the next request. Thread-safe.
 */
final class CacheBudget {

    private static final long MIN_LIMIT = 16L << 20;

    private final long limit;
    private final List<Map<?, ?>> caches = new ArrayList<>();
    private long used;

    /** A cache that counts against the budget. Reads take no lock. */
    final class Cache<K, V> {

        private final ConcurrentHashMap<K, V> entries = new ConcurrentHashMap<>();

        @Nullable
        V get(K key) {
            return entries.get(key);
        }

        /** Adds or replaces an entry. A replacement must be the same size as the entry it replaces. */
        void put(K key, V value, long bytes) {
            synchronized (CacheBudget.this) {
                if (!entries.containsKey(key)) {
                    reserve(bytes);
                }
                entries.put(key, value);
            }
        }
    }

    /** @param limit in bytes. A single larger entry is still kept, until the next one is added. */
    CacheBudget(long limit) {
        this.limit = limit;
    }

    /** A budget of an eighth of the heap. */
    static CacheBudget ofHeap() {
        return new CacheBudget(Math.max(MIN_LIMIT, Runtime.getRuntime().maxMemory() / 8));
    }

    synchronized <K, V> Cache<K, V> newCache() {
        Cache<K, V> cache = new Cache<>();
        caches.add(cache.entries);
        return cache;
    }

    private void reserve(long bytes) {
        if (used + bytes > limit) {
            caches.forEach(Map::clear);
            used = 0;
        }
        used += bytes;
    }
}
