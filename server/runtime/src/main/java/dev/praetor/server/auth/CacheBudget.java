package dev.praetor.server.auth;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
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

    private final HeapPool memory;

    @GuardedBy("this")
    private final List<Map<?, ?>> caches = new ArrayList<>();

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
        this.memory = HeapPool.ofCache(HeapShare.AUTHORIZERS, limit, () -> reserve(0));
    }

    static CacheBudget ofHeap() {
        return new CacheBudget(HeapShare.AUTHORIZERS.bytes());
    }

    synchronized <K, V> Cache<K, V> newCache() {
        Cache<K, V> cache = new Cache<>();
        caches.add(cache.entries);
        return cache;
    }

    private synchronized void reserve(long bytes) {
        if (memory.reserved() + bytes > memory.allowance()) {
            caches.forEach(Map::clear);
            memory.set(0);
        }
        memory.add(bytes);
    }
}
