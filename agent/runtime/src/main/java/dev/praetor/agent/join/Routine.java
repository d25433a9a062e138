package dev.praetor.agent.join;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A background job that runs on its own virtual thread until that thread is interrupted. */
@FunctionalInterface
interface Routine {

    /** Does whatever is due, and returns the delay until the next round. */
    Duration runOnce() throws IOException, InterruptedException;

    /**
     * Runs rounds until interrupted, with exponential backoff after a failure.
     *
     * @param failure the log message for repeated failures
     */
    default void repeat(String failure) {
        Logger log = LoggerFactory.getLogger("agent.enrollment");
        int failures = 0;
        try {
            while (true) {
                Duration delay;
                try {
                    delay = runOnce();
                    failures = 0;
                } catch (IOException | RuntimeException e) {
                    failures++;
                    // The first attempts often fail only because the agent has not found a server yet.
                    (failures < 4 ? log.atDebug() : log.atWarn())
                            .addKeyValue("error", e.getMessage())
                            .log(failure);
                    long millis = Math.min(250L << Math.min(failures, 10), 30_000);
                    delay = Duration.ofMillis(
                            millis + ThreadLocalRandom.current().nextLong(millis / 2));
                }
                Thread.sleep(delay);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Blocks until a reply completes. */
    static <T> T await(Reply<T> reply) throws IOException, InterruptedException {
        CompletableFuture<Outcome<T>> outcome = new CompletableFuture<>();
        reply.whenDone(outcome::complete);
        try {
            return switch (outcome.get()) {
                case Outcome.Success<T>(T value) -> value;
                case Outcome.Failure<T>(Throwable cause) -> throw new IOException(cause.getMessage(), cause);
            };
        } catch (ExecutionException e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            if (!outcome.isDone()) {
                reply.cancel();
            }
        }
    }
}
