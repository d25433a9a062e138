package dev.praetor.cli.command;

import dev.praetor.base.time.Clock;
import org.jspecify.annotations.Nullable;

/**
 * Limits how long a lock holder works without permission to read its key. If its token can still renew the session, it
 * would never notice that the key was deleted. One denial is not enough, because outages and token rotations cause
 * denials too, so they get as much time as failed renewals. Not thread-safe.
 */
public final class DeniedReads {

    private final Clock clock;
    private @Nullable Long firstAt;

    public DeniedReads(Clock clock) {
        this.clock = clock;
    }

    /** Records a failed read with its HTTP status, and returns whether the lock now counts as lost. */
    public boolean isLostAfter(int status) {
        if (status != 403) {
            return false;
        }
        if (firstAt == null) {
            firstAt = clock.nanoTime();
        }
        return clock.nanoTime() - firstAt >= RenewedSession.TTL.toNanos();
    }

    /** Records a successful read. */
    public void reset() {
        firstAt = null;
    }
}
