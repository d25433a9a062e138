package dev.praetor.cli.command.lock;

import dev.praetor.cli.client.ClientException;
import java.time.Duration;

/** Monitors a held lock with consistent blocking queries, tolerating brief agent failures. Not thread-safe. */
final class LossMonitor {

    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Reads the lock's state. */
    interface Query {

        LockStore.Reading read(LockStore.Waiting waiting) throws ClientException;
    }

    /** Decides whether a query result shows that the lock is still held. */
    interface HeldCheck {

        boolean isHeld(LockStore.Reading reading) throws LockException;
    }

    private final long retries;

    LossMonitor(long retries) {
        this.retries = retries;
    }

    void awaitLoss(Query query, HeldCheck check) throws InterruptedException {
        String index = "";
        long left = retries;
        while (true) {
            try {
                LockStore.Reading reading = query.read(new LockStore.Waiting(index, "", true));
                if (!check.isHeld(reading)) {
                    return;
                }
                index = reading.index();
                left = retries;
            } catch (LockException unreadable) {
                return;
            } catch (ClientException failure) {
                if (left == 0 || !isRetryable(failure)) {
                    return;
                }
                left--;
                index = "";
                Thread.sleep(PAUSE);
            }
        }
    }

    /** Whether the error may be transient: a connection failure or a 5xx response. */
    private static boolean isRetryable(ClientException failure) {
        String message = String.valueOf(failure.getMessage());
        return !message.startsWith("Unexpected response code: ") || message.startsWith("Unexpected response code: 5");
    }
}
