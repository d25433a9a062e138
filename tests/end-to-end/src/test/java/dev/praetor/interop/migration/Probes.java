package dev.praetor.interop.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ThrowingRunnable;

/** Repeats assertions in the background, and records every failure. Thread-safe. */
final class Probes implements AutoCloseable {
    /** Starts the name of every object that a probe keeps changing. */
    static final String BUSY = "busy";

    private static final Duration STAGE = Duration.ofMillis(2500);

    private final ScheduledExecutorService threads =
            Executors.newScheduledThreadPool(16, Thread.ofVirtual().factory());
    private final Map<String, Integer> rounds = new ConcurrentHashMap<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final Duration interval;

    Probes() {
        this(Duration.ofMillis(250));
    }

    /** @param interval the delay between the rounds of a probe */
    Probes(Duration interval) {
        this.interval = interval;
    }

    void add(String name, ThrowingRunnable assertion) {
        rounds.put(name, 0);
        var _ = threads.scheduleWithFixedDelay(
                () -> run(name, assertion), 0, interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void run(String name, ThrowingRunnable assertion) {
        try {
            assertion.run();
        } catch (Throwable failure) {
            failures.add(Instant.now() + " " + name + ": " + failure);
        }
        rounds.merge(name, 1, Integer::sum);
    }

    /** Waits for more rounds of every probe, and checks that none has ever failed. */
    void verify(String stage) {
        Map.copyOf(rounds)
                .forEach((name, before) -> await().until(() ->
                        !failures.isEmpty() || rounds.getOrDefault(name, 0) > before + STAGE.dividedBy(interval)));
        assertThat(failures).as("failures up to the stage \"%s\"", stage).isEmpty();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
