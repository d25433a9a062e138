package dev.praetor.agent.join;

import dev.praetor.base.time.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A background job that runs on its own virtual thread until that thread is interrupted. */
@FunctionalInterface
interface Routine {

    Backoff ROUND_BACKOFF = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(30));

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
                    delay = ROUND_BACKOFF.jittered(failures, ThreadLocalRandom.current());
                }
                Thread.sleep(delay);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
