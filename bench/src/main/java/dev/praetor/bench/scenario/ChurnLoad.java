package dev.praetor.bench.scenario;

import dev.praetor.bench.load.OpenLoop;
import dev.praetor.bench.subject.DefaultCluster;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Starts applications at a fixed rate, and stops the oldest for each new one. Nothing is retried. Thread-safe. */
final class ChurnLoad implements Closeable {

    /** Applications per second. */
    static final int RATE = 4;

    private static final int LIVE = 64;
    private static final int CONCURRENCY = 8;
    private static final int MAX_PRINTED_FAILURES = 50;

    /** An application that is later than this is skipped, because catching up would saturate a busy machine. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(2);

    private final DefaultCluster cluster;
    private final long startNanos = System.nanoTime();
    private final AtomicLong started = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();

    /** Guarded by this object's lock. */
    private final Queue<ChurnApplication> live = new ArrayDeque<>();

    private final OpenLoop loop;

    ChurnLoad(DefaultCluster cluster) {
        this.cluster = cluster;
        loop = new OpenLoop(RATE, CONCURRENCY, Duration.ZERO, this::replace);
    }

    private void replace(long number) {
        if (System.nanoTime() - startNanos - TimeUnit.SECONDS.toNanos(number) / RATE > MAX_DELAY.toNanos()) {
            return;
        }
        try {
            Optional<ChurnApplication> oldest = add(start(number));
            if (oldest.isPresent()) {
                try (ChurnApplication application = oldest.get()) {
                    application.stop();
                }
            }
        } catch (IOException | RuntimeException failure) {
            fail(failure);
        }
    }

    private ChurnApplication start(long number) throws IOException {
        ChurnApplication application = new ChurnApplication(cluster, number);
        try {
            application.start();
        } catch (IOException failure) {
            application.close();
            throw failure;
        }
        started.incrementAndGet();
        return application;
    }

    /** Returns the application to stop, if there are now too many. */
    private synchronized Optional<ChurnApplication> add(ChurnApplication application) {
        live.add(application);
        return live.size() > LIVE ? Optional.of(live.remove()) : Optional.empty();
    }

    /** Counts a failed request, and prints the first few with the steps that sent them. */
    void fail(Exception failure) {
        if (failures.incrementAndGet() <= MAX_PRINTED_FAILURES) {
            System.err.println("  failed at " + LocalTime.now(ZoneOffset.UTC) + " UTC: " + failure + " in "
                    + Arrays.stream(failure.getStackTrace())
                            .filter(frame -> frame.getClassName().contains(".Churn"))
                            .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                            .toList());
        }
    }

    long started() {
        return started.get();
    }

    long failures() {
        return failures.get();
    }

    void sleepUntil(Duration elapsed) {
        loop.sleepUntil(elapsed);
    }

    /** Waits for the requests in flight. The live applications stay in the cluster. */
    @Override
    public void close() throws IOException {

        loop.close();
        synchronized (this) {
            for (ChurnApplication application : live) {
                application.close();
            }
        }
    }
}
