package dev.praetor.interop.fault.workload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Runs each client on its own thread. Owned by the thread that starts the clients. */
final class ClientThreads {

    private static final Duration FAILURE_BACKOFF = Duration.ofMillis(40);

    private final List<Thread> threads = new ArrayList<>();
    private final CountDownLatch stop = new CountDownLatch(1);
    private final ConcurrentLinkedQueue<Throwable> failures = new ConcurrentLinkedQueue<>();

    /**
     * Runs a client until {@link #stop} is called.
     *
     * @param pause the delay between a response and the next operation
     */
    void start(Client client, Duration pause) {
        threads.add(Thread.ofPlatform().daemon().name("client").start(() -> {
            try {
                boolean answered = true;
                while (!stop.await((answered ? pause : FAILURE_BACKOFF).toNanos(), TimeUnit.NANOSECONDS)) {
                    answered = client.step();
                }
            } catch (InterruptedException ended) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException | Error failure) {
                failures.add(failure);
            }
        }));
    }

    /** Stops the clients and waits for their last operations to finish. */
    void stop() {
        stop.countDown();
        for (Thread thread : threads) {
            try {
                thread.join();
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Describes the exceptions that terminated clients. */
    List<String> failures() {
        return failures.stream()
                .map(failure -> "a client got an unexpected response: " + failure)
                .toList();
    }
}
