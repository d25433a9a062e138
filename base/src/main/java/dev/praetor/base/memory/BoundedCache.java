package dev.praetor.base.memory;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A map bounded in entries and in bytes, which evicts the least recently read entry when full. Unlike Caffeine, it
 * evicts before a write returns, always admits the new entry, and can spare entries that are in use. Thread-safe.
 */
public final class BoundedCache<K, V> {

    private final LinkedHashMap<K, Sized<V>> entries = new LinkedHashMap<>();
    private final int maxEntries;
    private final long maxBytes;
    private long bytes;

    private record Sized<V>(V value, long bytes) {}

    public BoundedCache(int maxEntries, long maxBytes) {
        this.maxEntries = maxEntries;
        this.maxBytes = maxBytes;
    }

    public synchronized @Nullable V get(K key) {
        Sized<V> entry = entries.get(key);
        if (entry == null) {
            return null;
        }
        entries.putLast(key, entry);
        return entry.value();
    }

    /** Adds or replaces an entry. One that exceeds the limit by itself stays until the next write. */
    public synchronized void put(K key, V value, long size) {
        makeRoom(key, size, _ -> true);
        Sized<V> replaced = entries.put(key, new Sized<>(value, size));
        bytes += size - (replaced == null ? 0 : replaced.bytes());
    }

    /**
     * Evicts other entries until the key fits with this size, and returns whether it does.
     *
     * @param evict is offered entries from the oldest on, and returns whether to evict each; must not use this cache
     */
    public synchronized boolean makeRoom(K key, long size, Predicate<V> evict) {
        Sized<V> present = entries.get(key);
        long growth = size - (present == null ? 0 : present.bytes());
        Iterator<Map.Entry<K, Sized<V>>> oldestFirst = entries.entrySet().iterator();
        while ((present == null && entries.size() >= maxEntries) || bytes + growth > maxBytes) {
            if (!oldestFirst.hasNext()) {
                return false;
            }
            Map.Entry<K, Sized<V>> oldest = oldestFirst.next();
            if (!oldest.getKey().equals(key) && evict.test(oldest.getValue().value())) {
                bytes -= oldest.getValue().bytes();
                oldestFirst.remove();
            }
        }
        return true;
    }

    public synchronized void remove(K key) {
        Sized<V> removed = entries.remove(key);
        bytes -= removed == null ? 0 : removed.bytes();
    }

    /** Returns a copy of the values, least recently read first. */
    public synchronized List<V> values() {
        return entries.values().stream().map(Sized::value).toList();
    }

    public synchronized int size() {
        return entries.size();
    }
}
