package dev.praetor.client.http;

import dev.praetor.client.time.ClientThread;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Tracks how long the agents have been unreachable. Thread-safe. */
public final class Reachability {

    private final ClientThread clock;
    private volatile @Nullable Long unreachableSince;

    /** Starts in the reachable state. */
    public Reachability(ClientThread clock) {
        this.clock = clock;
    }

    /** Records a response. */
    public void recordSuccess() {
        unreachableSince = null;
    }

    /** Records a failed request. */
    public void recordFailure() {
        if (unreachableSince == null) {
            unreachableSince = clock.nanoTime();
        }
    }

    /** Returns whether the most recent request failed. */
    public boolean isUnreachable() {
        return unreachableSince != null;
    }

    /** Returns the duration of the current outage, or zero if there is none. */
    public Duration outageDuration() {
        Long since = unreachableSince;
        return since == null ? Duration.ZERO : clock.since(since);
    }
}
