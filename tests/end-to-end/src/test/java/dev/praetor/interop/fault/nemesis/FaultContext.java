package dev.praetor.interop.fault.nemesis;

import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Randomness, timing and logging for one fault. Owned by the fault thread.
 *
 * @param random the source of the fault's random choices
 * @param log receives a description of each action
 */
public record FaultContext(SplittableRandom random, Consumer<String> log) {

    /** Waits for a random duration between the bounds. */
    void sleep(Duration min, Duration max) throws IOException {
        sleep(Duration.ofNanos(random.nextLong(min.toNanos(), max.toNanos() + 1)));
    }

    /** Waits for a fixed duration. The duration of the fault is the test input, so there is no condition to await. */
    void sleep(Duration time) throws IOException {
        try {
            if (new CountDownLatch(1).await(time.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new IllegalStateException("nobody counts it down");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupted);
        }
    }

    void print(String message) {
        log.accept(message);
    }
}
