package dev.praetor.migration.standby;

import dev.praetor.base.time.Backoff;
import java.io.IOException;
import java.time.Duration;

/**
 * Gets a snapshot from a Consul server whose log ends with a membership change, as it does after a handback and when a
 * standby has just joined. Consul's Raft library takes no snapshot until a later command has been applied, and a quiet
 * cluster may not write one for a long time. Blocks.
 */
final class SnapshotRetries {

    private static final String UNAPPLIED = "cannot take snapshot now, wait until the configuration entry";
    private static final int MAX_WRITES = 8;

    /** A follower applies the write a little after the leader. */
    private static final Backoff DELAY = new Backoff(Duration.ofMillis(20), Duration.ofSeconds(1));

    interface Request<T> {
        T send() throws IOException;
    }

    private SnapshotRetries() {}

    /** @param write adds a command to Consul's log that changes nothing */
    static <T> T take(Request<T> snapshot, Request<?> write) throws IOException {
        for (int writes = 1; ; writes++) {
            try {
                return snapshot.send();
            } catch (IOException failure) {
                if (writes > MAX_WRITES || !String.valueOf(failure.getMessage()).contains(UNAPPLIED)) {
                    throw failure;
                }
            }
            write.send();
            try {
                Thread.sleep(DELAY.exact(writes));
            } catch (InterruptedException abandoned) {
                throw Replies.interrupted();
            }
        }
    }
}
