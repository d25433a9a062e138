package dev.praetor.cli.command.debug;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The clock of a capture, which tests replace. */
interface CaptureClock {

    /** The system clock. */
    CaptureClock REAL = new CaptureClock() {
        @Override
        public Instant now() {
            return Instant.now();
        }

        @Override
        public boolean pause(Duration length, CompletableFuture<?> end) {
            try {
                end.get(Math.max(length.toMillis(), 0), TimeUnit.MILLISECONDS);
                return true;
            } catch (TimeoutException e) {
                return false;
            } catch (ExecutionException e) {
                return true;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return true;
            }
        }

        @Override
        public void await(Duration timeout, CompletableFuture<?> end) {
            pause(timeout, end);
        }
    };

    Instant now();

    /** Sleeps for {@code length} or until {@code end} completes, and returns whether it completed. */
    boolean pause(Duration length, CompletableFuture<?> end);

    /** Waits up to {@code timeout} for a future that is expected to complete soon. */
    void await(Duration timeout, CompletableFuture<?> end);
}
