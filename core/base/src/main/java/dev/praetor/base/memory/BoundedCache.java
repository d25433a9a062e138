package dev.praetor.base.memory;

import com.google.errorprone.annotations.concurrent.GuardedBy;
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

    @GuardedBy("this")
    private final LinkedHashMap<K, Sized<V>> entries = new LinkedHashMap<>();

    private final int maxEntries;
    private final long maxBytes;
    private final @Nullable HeapPool memory;

    @GuardedBy("this")
    private long bytes;

    private record Sized<V>(V value, long bytes) {}

    /** Creates a cache whose limit is small enough for the heap's reserve. */
    public BoundedCache(int maxEntries, long maxBytes) {
        this.maxEntries = maxEntries;
        this.maxBytes = maxBytes;
        this.memory = null;
    }

    /**
     * Creates a cache that takes a share of the heap, and holds less when the heap is needed for something else.
     *
     * @param onPressure must call {@link #trim}
     */
    public BoundedCache(int maxEntries, HeapShare share, long maxBytes, Runnable onPressure) {
        this.maxEntries = maxEntries;
        this.maxBytes = maxBytes;
        this.memory = HeapPool.ofCache(share, maxBytes, onPressure);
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
        insert(key, value, size);
    }

    /**
     * Adds or replaces an entry if {@link #makeRoom} succeeds. Calling that and then {@link #put} is not the same: the
     * room can shrink in between, and {@code put} would then evict entries without asking.
     */
    public synchronized boolean putIfRoom(K key, V value, long size, Predicate<V> evict) {
        boolean fits = makeRoom(key, size, evict);
        if (fits) {
            insert(key, value, size);
        }
        return fits;
    }

    @GuardedBy("this")
    private void insert(K key, V value, long size) {
        Sized<V> replaced = entries.put(key, new Sized<>(value, size));
        count(size - (replaced == null ? 0 : replaced.bytes()));
    }

    /**
     * Evicts other entries until the key fits with this size, and returns whether it does.
     *
     * @param evict is offered entries from the oldest on, and returns whether to evict each; must not use this cache
     */
    public synchronized boolean makeRoom(K key, long size, Predicate<V> evict) {
        Sized<V> present = entries.get(key);
        long growth = size - (present == null ? 0 : present.bytes());
        return evict(key, present == null ? 1 : 0, growth, evict);
    }

    /** Evicts entries until the rest fit, as {@link #makeRoom} does. */
    public synchronized void trim(Predicate<V> evict) {
        evict(null, 0, 0, evict);
    }

    @GuardedBy("this")
    private boolean evict(@Nullable K spared, int added, long growth, Predicate<V> evict) {
        long allowed = memory == null ? maxBytes : memory.allowance();
        Iterator<Map.Entry<K, Sized<V>>> oldestFirst = entries.entrySet().iterator();
        while (entries.size() > maxEntries - added || bytes + growth > allowed) {
            if (!oldestFirst.hasNext()) {
                return false;
            }
            Map.Entry<K, Sized<V>> oldest = oldestFirst.next();
            if (!oldest.getKey().equals(spared) && evict.test(oldest.getValue().value())) {
                count(-oldest.getValue().bytes());
                oldestFirst.remove();
            }
        }
        return true;
    }

    public synchronized void remove(K key) {
        Sized<V> removed = entries.remove(key);
        count(removed == null ? 0 : -removed.bytes());
    }

    @GuardedBy("this")
    private void count(long growth) {
        bytes += growth;
        if (memory != null) {
            memory.set(bytes);
        }
    }

    /** Returns a copy of the keys, least recently read first. */
    public synchronized List<K> keys() {
        return List.copyOf(entries.keySet());
    }

    /** Returns a copy of the values, least recently read first. */
    public synchronized List<V> values() {
        return entries.values().stream().map(Sized::value).toList();
    }

    public synchronized int size() {
        return entries.size();
    }
}
