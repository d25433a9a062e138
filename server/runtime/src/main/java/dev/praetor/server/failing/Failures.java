package dev.praetor.server.failing;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.text.Excerpt;
import dev.praetor.base.time.Backoff;
import dev.praetor.base.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entries that one task is failing on, and the time of their next retry. Logs each failure once. Thread-safe.
 *
 * <p>A failure while the server stops, or after it has lost its leadership, is no fault of the entry. It only delays the
 * retry, and is neither logged nor reported.
 *
 * <p>Entries beyond {@link #MAX_ENTRIES} are not recorded, so the task treats them as new in each of its passes.
 */
public final class Failures {
    public static final int MAX_ENTRIES = 2048;

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");
    private static final int MAX_KEY = 512;
    private static final int MAX_ERROR = 300;
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));

    /** A failure that the first retries cure needs no operator. */
    private static final Duration LASTING = Duration.ofSeconds(5);

    private record Item(Subject subject, long version, String error, long sinceNanos, boolean isAtFault) {}

    private final String work;
    private final Clock clock;
    private final BooleanSupplier isLeader;
    private final Set<Failures> registry;

    @GuardedBy("this")
    private final Map<String, Item> items = new HashMap<>();

    @GuardedBy("this")
    private int attempts;

    @GuardedBy("this")
    private long retryNanos;

    Failures(String work, Clock clock, BooleanSupplier isLeader, Set<Failures> registry) {
        this.work = work;
        this.clock = clock;
        this.isLeader = isLeader;
        this.registry = registry;
    }

    public void failed(String key, Subject subject, String error) {
        failed(key, 0, subject, error);
    }

    /** Records the failure of one version of an entry; see {@link #contains(String, long)}. */
    public synchronized void failed(String key, long version, Subject subject, String error) {
        Item earlier = items.get(shorten(key));
        if (earlier == null && isFull()) {
            return;
        }
        long now = clock.nanoTime();
        if (earlier == null || earlier.version() != version) {
            long first = now + BACKOFF.first().toNanos();
            retryNanos = items.isEmpty() || first - retryNanos < 0 ? first : retryNanos;
            attempts = 1;
        }
        String excerpt = Excerpt.of(error, MAX_ERROR);
        boolean isAtFault = isLeader.getAsBoolean();
        Item reported = earlier != null && earlier.isAtFault() ? earlier : null;
        if (isAtFault && (reported == null || !reported.error().equals(excerpt))) {
            LOG.atWarn()
                    .addKeyValue("entry", subject.description())
                    .addKeyValue("error", error)
                    .log("{} failed for an entry; continuing with the others", work);
        }
        long since = reported == null ? now : reported.sinceNanos();
        items.put(shorten(key), new Item(subject, version, excerpt, since, isAtFault));
        registry.add(this);
    }

    /** Forgets an entry that has succeeded or no longer exists. */
    public synchronized void remove(String key) {
        if (!items.isEmpty()) {
            items.remove(shorten(key));
            unregisterIfEmpty();
        }
    }

    /** Forgets all entries except the given ones. */
    public synchronized void retain(Collection<String> keys) {
        if (!items.isEmpty()) {
            items.keySet().retainAll(keys.stream().map(Failures::shorten).collect(Collectors.toSet()));
            unregisterIfEmpty();
        }
    }

    public void clear() {
        retain(List.of());
    }

    @GuardedBy("this")
    private void unregisterIfEmpty() {
        if (items.isEmpty()) {
            registry.remove(this);
        }
    }

    public synchronized boolean contains(String key) {
        return items.containsKey(shorten(key));
    }

    /** Returns whether this version of an entry has failed. Another version need not wait for the retry. */
    public synchronized boolean contains(String key, long version) {
        Item item = items.get(shorten(key));
        return item != null && item.version() == version;
    }

    public synchronized int size() {
        return items.size();
    }

    /** Returns whether further entries may be failing without a record. */
    public synchronized boolean isFull() {
        return items.size() == MAX_ENTRIES;
    }

    /** Returns the time until the next retry is due, or zero if it is. */
    public synchronized Duration untilRetry() {
        return Duration.ofNanos(items.isEmpty() ? 0 : Math.max(0, retryNanos - clock.nanoTime()));
    }

    /** Returns whether a retry is due. If so, the caller must retry all entries, and the next delay is longer. */
    public synchronized boolean startRetry() {
        if (items.isEmpty() || untilRetry().isPositive()) {
            return false;
        }
        attempts++;
        retryNanos = clock.nanoTime() + BACKOFF.exact(attempts).toNanos();
        return true;
    }

    synchronized List<FailingEntries.Failure> lasting() {
        long now = clock.nanoTime();
        return items.values().stream()
                .filter(item -> item.isAtFault() && now - item.sinceNanos() >= LASTING.toNanos())
                .map(item -> new FailingEntries.Failure(work, item.subject(), item.error()))
                .toList();
    }

    /** The hash keeps long keys with a common start apart. */
    private static String shorten(String key) {
        return key.length() <= MAX_KEY ? key : key.substring(0, MAX_KEY) + key.hashCode();
    }
}
