package dev.praetor.agent.cache;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.agent.limit.Pacer;
import dev.praetor.agent.limit.RateLimit;
import dev.praetor.base.memory.BoundedCache;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.model.filter.FilterSize;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.Router;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code ?cached} reads from the agent's local cache (semantics.md, end of section 1).
 *
 * <p>There is one entry per request, and per token if the response depends on permissions. An entry expires 72 hours
 * after its last read. When the cache is full, it evicts the least recently used entry that has no waiting readers. If
 * every entry has waiting readers, the new request bypasses the cache. The cache is bounded in entries and in bytes; an
 * oversized request or response is not cached. An entry is discarded when the permissions of its token change
 * ({@link PermissionCheck}).
 *
 * <p>Thread-safe. The lock is not held during callbacks.
 */
public final class AgentCache implements AutoCloseable {

    /** The default maximum number of entries. Each entry can hold one blocking query open. */
    public static final int DEFAULT_ENTRIES = 8192;

    /**
     * The limits of a cache.
     *
     * @param bytes the estimated memory of all requests and responses
     * @param fetches the rate at which each entry may query the servers
     */
    public record Limits(int entries, long bytes, Supplier<RateLimit> fetches) {

        public static final Limits DEFAULT = new Limits(DEFAULT_ENTRIES, HeapShare.AGENT_CACHE.bytes());

        public Limits(int entries, long bytes) {
            this(entries, bytes, () -> RateLimit.UNLIMITED);
        }

        public Limits withFetches(Supplier<RateLimit> limit) {
            return new Limits(entries, bytes, limit);
        }
    }

    /** Requests whose msgpack encoding, including token and filter, exceeds this size are not cached. */
    private static final int MAX_REQUEST_BYTES = 8192;

    /** The estimated size of an empty entry with its background read. */
    private static final int ENTRY_BYTES = 2048;

    private static final Duration MIN_SWEEP_INTERVAL = Duration.ofSeconds(1);

    private final Router router;
    private final Clock clock;
    private final Timers timers;
    private final RandomGenerator random;
    private final LocalPermissions resolver;
    private final long maximumBytes;
    private final Supplier<RateLimit> fetchLimit;
    private final CacheObserver observer;

    @GuardedBy("this")
    private final BoundedCache<Key, Slot<?>> entries;

    @GuardedBy("this")
    private Timers.@Nullable Timeout sweep;

    @GuardedBy("this")
    private boolean closed;

    private record Key(String method, @Nullable Object request, String token, Object variant) {
        @Override
        public String toString() {
            return "Key[" + method + "]";
        }
    }

    /** An entry with its last access time. Guarded by the cache's lock. */
    private final class Slot<R> implements Entry.Owner {

        private final Key key;
        private final Entry<R> entry;

        /** {@code null} if the response does not depend on permissions. */
        private final @Nullable PermissionCheck permissions;

        private final long emptySize;
        private long usedNanos;
        private boolean present;

        private Slot(Key key, CacheSource<?, R> source, long requestBytes) {
            CacheRequest.Kind kind = source.request().kind();
            this.key = key;
            this.entry = kind == CacheRequest.Kind.REFRESHED
                    ? new RefreshedEntry<>(source, clock, timers, random, this)
                    : new SimpleEntry<>(source, clock, this);
            this.permissions = kind == CacheRequest.Kind.PUBLIC || resolver.isOff()
                    ? null
                    : new PermissionCheck(resolver, source.token(), clock, timers, entry::invalidate);
            this.emptySize = ENTRY_BYTES + CacheSource.COPIES * requestBytes + FilterSize.of(source.filter());
        }

        @Override
        public void resized(long responseBytes) {
            List<Entry<?>> evicted = new ArrayList<>(0);
            synchronized (AgentCache.this) {
                if (!present) {
                    return;
                }
                long size = emptySize + responseBytes;
                if (size > maximumBytes || !store(this, size, evicted)) {
                    remove(this);
                    evicted.add(entry);
                }
            }
            evicted.forEach(Entry::evict);
        }

        @Override
        public void drop() {
            synchronized (AgentCache.this) {
                remove(this);
            }
            entry.evict();
        }
    }

    /** Creates a cache for an agent without ACLs or metrics. */
    public AgentCache(Router router, Clock clock, Timers timers, RandomGenerator random, int maximumEntries) {
        this(
                router,
                LocalPermissions.OFF,
                clock,
                timers,
                random,
                new Limits(maximumEntries, Limits.DEFAULT.bytes()),
                CacheObserver.NONE);
    }

    /**
     * Creates an empty cache.
     *
     * @param permissions resolves the tokens of readers
     */
    public AgentCache(
            Router router,
            LocalPermissions permissions,
            Clock clock,
            Timers timers,
            RandomGenerator random,
            Limits limits,
            CacheObserver observer) {
        this.router = router;
        this.resolver = permissions;
        this.clock = clock;
        this.timers = timers;
        this.random = random;
        this.entries = new BoundedCache<>(limits.entries(), HeapShare.AGENT_CACHE, limits.bytes(), this::trim);
        this.maximumBytes = limits.bytes();
        this.fetchLimit = limits.fetches();
        this.observer = observer;
    }

    /**
     * Reads through the cache. The filter always applies; blocking query options apply to refreshed entries, and
     * {@code Cache-Control} options to simple entries. If nothing is cached, an RPC failure is passed to the caller.
     */
    public <Q, R> Reply<Cached<R>> read(CacheRequest<Q, R> request, QueryOptions options) {
        // A public entry outlives its first reader, and must not keep that reader's token.
        String token = request.kind() == CacheRequest.Kind.PUBLIC ? "" : options.token();
        // An entry keeps the source of its first reader, so each entry is paced separately.
        Pacer pacer = new Pacer(fetchLimit, clock, timers);
        CacheSource<Q, R> source = new CacheSource<>(router, pacer, request, token, options.filter());
        QueryOptions keyOptions =
                new QueryOptionsBuilder().filter(options.filter()).build();
        Key key = new Key(request.method().name(), request.request().apply(keyOptions), token, request.variant());
        List<Entry<?>> evicted = new ArrayList<>(0);
        Slot<R> slot = find(key, source, evicted);
        evicted.forEach(Entry::evict);
        if (slot == null) {
            return source.fetchUncached(options);
        }
        if (slot.permissions == null) {
            return read(slot, request, options);
        }
        // A rejected token goes to the servers, so that it gets the same error as without the cache.
        return slot.permissions
                .run(slot::drop)
                .then(allowed -> allowed ? read(slot, request, options) : source.fetchUncached(options));
    }

    private <R> Reply<Cached<R>> read(Slot<R> slot, CacheRequest<?, R> request, QueryOptions options) {
        return slot.entry.read(options).map(cached -> {
            observer.read(request.method().name(), cached.hit());
            return cached;
        });
    }

    /** The slot for a request; {@code null} if the request is not cached. */
    @SuppressWarnings("unchecked") // the key includes the method, which determines the response type
    private synchronized <R> @Nullable Slot<R> find(Key key, CacheSource<?, R> source, List<Entry<?>> evicted) {
        if (closed) {
            return null;
        }
        Slot<R> slot = (Slot<R>) entries.get(key);
        if (slot == null) {
            long requestBytes = source.requestSize();
            slot = new Slot<>(key, source, requestBytes);
            if (requestBytes > MAX_REQUEST_BYTES || !store(slot, slot.emptySize, evicted)) {
                return null;
            }
        }
        slot.usedNanos = clock.nanoTime();
        if (sweep == null) {
            sweep = timers.schedule(Freshness.IDLE_EXPIRY, this::sweep);
        }
        return slot;
    }

    @GuardedBy("this")
    private void remove(Slot<?> slot) {
        if (slot.present) {
            entries.remove(slot.key);
            slot.present = false;
        }
    }

    /** Adds or resizes a slot, evicting idle entries to make room. Returns whether it fits. */
    @GuardedBy("this")
    private boolean store(Slot<?> slot, long size, List<Entry<?>> evicted) {
        boolean fits = entries.putIfRoom(slot.key, slot, size, oldest -> evictIfIdle(oldest, evicted));
        if (fits) {
            slot.present = true;
        }
        return fits;
    }

    private boolean evictIfIdle(Slot<?> slot, List<Entry<?>> evicted) {
        boolean idle = slot.entry.isIdle();
        if (idle) {
            slot.present = false;
            evicted.add(slot.entry);
        }
        return idle;
    }

    private void trim() {
        List<Entry<?>> evicted = new ArrayList<>();
        synchronized (this) {
            entries.trim(oldest -> evictIfIdle(oldest, evicted));
        }
        evicted.forEach(Entry::evict);
    }

    private void sweep() {
        List<Entry<?>> expired = new ArrayList<>();
        synchronized (this) {
            sweep = null;
            if (closed) {
                return;
            }
            long now = clock.nanoTime();
            for (Slot<?> slot : entries.values()) {
                Duration remaining = Freshness.IDLE_EXPIRY.minusNanos(now - slot.usedNanos);
                if (remaining.isPositive()) {
                    sweep = timers.schedule(
                            remaining.compareTo(MIN_SWEEP_INTERVAL) < 0 ? MIN_SWEEP_INTERVAL : remaining, this::sweep);
                    break;
                }
                remove(slot);
                expired.add(slot.entry);
            }
        }
        expired.forEach(Entry::close);
    }

    /** Returns the number of entries. */
    public synchronized int size() {
        return entries.size();
    }

    /** Discards all entries and cancels their background queries. Later reads bypass the cache. Idempotent. */
    @Override
    public void close() {
        List<Entry<?>> all = new ArrayList<>();
        synchronized (this) {
            closed = true;
            for (Slot<?> slot : entries.values()) {
                remove(slot);
                all.add(slot.entry);
            }
            if (sweep != null) {
                sweep.cancel();
                sweep = null;
            }
        }
        all.forEach(Entry::close);
    }
}
