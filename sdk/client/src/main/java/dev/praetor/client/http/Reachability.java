package dev.praetor.client.http;

import dev.praetor.client.time.ClientThread;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Tracks how long the agents have been unreachable. Thread-safe. */
public final class Reachability {

    private final ClientThread clock;
    private volatile @Nullable Long lostAt;

    /** Starts in the reachable state. */
    public Reachability(ClientThread clock) {
        this.clock = clock;
    }

    /** Records a response. */
    public void found() {
        lostAt = null;
    }

    /** Records a failed request. */
    public void lost() {
        if (lostAt == null) {
            lostAt = clock.nanoTime();
        }
    }

    /** Returns whether the most recent request failed. */
    public boolean isLost() {
        return lostAt != null;
    }

    /** Returns the duration of the current outage, or zero if there is none. */
    public Duration silence() {
        Long since = lostAt;
        return since == null ? Duration.ZERO : clock.since(since);
    }
}
