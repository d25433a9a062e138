package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes a key twice a second, and measures the time from each acknowledged write until the blocking query of each agent
 * returns it or a later one. The value is the time of the write, so it identifies the write and grows.
 */
final class WatchDelay implements AutoCloseable {

    private static final String KEY = "/v1/kv/bench/watched";
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(500);
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration WATCH_TIMEOUT = Duration.ofSeconds(70);
    private static final Duration RETRY_DELAY = Duration.ofMillis(100);

    private final String token;
    /** The time at which each value was acknowledged. */
    private final Map<Long, Long> written = new ConcurrentHashMap<>();
    /** For each agent, the time at which it first returned each value. */
    private final List<NavigableMap<Long, Long>> seen = new ArrayList<>();

    private final AtomicInteger failures = new AtomicInteger();
    private volatile boolean closed;

    WatchDelay(InetSocketAddress writer, List<InetSocketAddress> watchers, String token) throws IOException {
        this.token = token;
        call(writer, Requests.put(KEY, Long.toString(System.nanoTime())), WATCH_TIMEOUT);
        for (InetSocketAddress agent : watchers) {
            NavigableMap<Long, Long> values = new ConcurrentSkipListMap<>();
            seen.add(values);
            Thread.ofPlatform().daemon().start(() -> watch(agent, values));
        }
        Thread.ofPlatform().daemon().start(() -> write(writer));
    }

    private void write(InetSocketAddress server) {
        while (!closed) {
            long value = System.nanoTime();
            try {
                call(server, Requests.put(KEY, Long.toString(value)), WRITE_TIMEOUT);
                written.put(value, System.nanoTime());
            } catch (IOException unacknowledged) {
                // No watcher is expected to see this value.
            }
            LockSupport.parkNanos(WRITE_INTERVAL.toNanos());
        }
    }

    private void watch(InetSocketAddress agent, Map<Long, Long> values) {
        long index = 0;
        while (!closed) {
            try {
                SimpleClient.Result result =
                        call(agent, Requests.get(KEY + "?raw&wait=60s&index=" + index), WATCH_TIMEOUT);
                values.putIfAbsent(Long.parseLong(result.body()), System.nanoTime());
                index = result.index();
            } catch (IOException failure) {
                failures.incrementAndGet();
                LockSupport.parkNanos(RETRY_DELAY.toNanos());
            }
        }
    }

    private SimpleClient.Result call(InetSocketAddress agent, byte[] request, Duration timeout) throws IOException {
        try (SimpleClient client = new SimpleClient(agent, timeout)) {
            return client.mustCall(Requests.withToken(request, token));
        }
    }

    /** Stops, and returns the longest delay in nanoseconds. A write that a watch has not returned yet counts until now. */
    long finish() throws IOException {
        close();
        if (written.isEmpty()) {
            throw new IOException("no write of the watched key succeeded");
        }
        long longest = 0;
        for (Map.Entry<Long, Long> write : written.entrySet()) {
            for (NavigableMap<Long, Long> values : seen) {
                Map.Entry<Long, Long> first = values.ceilingEntry(write.getKey());
                longest = Math.max(longest, (first == null ? System.nanoTime() : first.getValue()) - write.getValue());
            }
        }
        return longest;
    }

    int failures() {
        return failures.get();
    }

    /** A waiting watch ends with the next write, or with its agent. */
    @Override
    public void close() {
        closed = true;
    }
}
