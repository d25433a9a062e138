package dev.praetor.cli.command.lock;

import dev.praetor.cli.client.ClientException;
import java.time.Duration;

/** Monitors a held lock with consistent blocking queries, tolerating brief agent failures. Not thread-safe. */
final class LossMonitor {

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    /** Reads the lock's state. */
    interface Query {

        LockStore.QueryResult read(LockStore.QueryOptions options) throws ClientException;
    }

    /** Decides whether a query result shows that the lock is still held. */
    interface HeldCheck {

        boolean isHeld(LockStore.QueryResult result) throws LockException;
    }

    private final long retries;

    LossMonitor(long retries) {
        this.retries = retries;
    }

    void awaitLoss(Query query, HeldCheck check) throws InterruptedException {
        String index = "";
        long retriesLeft = retries;
        while (true) {
            try {
                LockStore.QueryResult result = query.read(new LockStore.QueryOptions(index, "", true));
                if (!check.isHeld(result)) {
                    return;
                }
                index = result.index();
                retriesLeft = retries;
            } catch (LockException unreadable) {
                return;
            } catch (ClientException failure) {
                if (retriesLeft == 0 || !isRetryable(failure)) {
                    return;
                }
                retriesLeft--;
                index = "";
                Thread.sleep(RETRY_DELAY);
            }
        }
    }

    /** Whether the error may be transient: a connection failure or a 5xx response. */
    private static boolean isRetryable(ClientException failure) {
        return failure.status() == 0 || failure.status() >= 500;
    }
}
