package dev.praetor.bench.load;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;

/**
 * Starts requests at a fixed rate, regardless of responses. Latency counts from the time that a request was due, so a
 * stalled server cannot hide its pause. Each thread sleeps until its own request is due, which is more precise than a
 * selector's timeout and needs no hand-off. Thread-safe.
 */
public final class OpenLoop implements AutoCloseable {

    private static final long MAX_SLEEP_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final long startNanos = System.nanoTime();
    private final AtomicLong next = new AtomicLong();
    private final Latencies latencies = new Latencies();

    /** The due time, relative to the start, from which no requests are sent. */
    private volatile long endNanos = Long.MAX_VALUE;

    /**
     * Starts the load.
     *
     * @param rate requests per second
     * @param concurrency the maximum number of requests in flight
     * @param warmUp the time during which due requests are sent but not recorded
     * @param request sends the request with the given number and waits for its response
     */
    public OpenLoop(int rate, int concurrency, Duration warmUp, LongConsumer request) {
        for (int thread = 0; thread < concurrency; thread++) {
            threads.execute(() -> send(rate, warmUp.toNanos(), request));
        }
    }

    private void send(int rate, long warmUpNanos, LongConsumer request) {
        while (true) {
            long number = next.getAndIncrement();
            long due = TimeUnit.SECONDS.toNanos(number) / rate;
            // With many threads, a request is due long from now, and closing must not wait for that.
            while (elapsedNanos() < due && due < endNanos) {
                LockSupport.parkNanos(Math.min(due - elapsedNanos(), MAX_SLEEP_NANOS));
            }
            if (due >= endNanos) {
                return;
            }
            request.accept(number);
            long latency = elapsedNanos() - due;
            if (due >= warmUpNanos) {
                synchronized (latencies) {
                    latencies.add(latency);
                }
            }
        }
    }

    /** Sleeps until the load has run for the given time. */
    public void sleepUntil(Duration elapsed) {
        while (elapsedNanos() < elapsed.toNanos()) {
            LockSupport.parkNanos(elapsed.toNanos() - elapsedNanos());
        }
    }

    private long elapsedNanos() {
        return System.nanoTime() - startNanos;
    }

    /** Stops the load, waits for the requests that are already due, and returns the latencies. */
    public Latencies finish() {
        close();
        return latencies;
    }

    @Override
    public void close() {
        endNanos = elapsedNanos();
        threads.close();
    }
}
