package dev.praetor.client.locks;

import dev.praetor.client.HeldLock;
import dev.praetor.client.Locks;
import dev.praetor.client.context.Cluster;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Implements {@link Locks} on the HTTP API. Immutable. */
public record ClientLocks(Cluster cluster) implements Locks {

    private static final Duration FOREVER = Duration.ofDays(36_500);

    @Override
    public HeldLock acquire(String key) {
        return tryAcquire(key, FOREVER).orElseThrow();
    }

    @Override
    public Optional<HeldLock> tryAcquire(String key, Duration timeout) {
        return acquireWithin(key, timeout).map(HeldLock.class::cast);
    }

    private Optional<ClientLock> acquireWithin(String key, Duration timeout) {
        try (Acquisition acquisition = new Acquisition(cluster, key, timeout)) {
            return acquisition.run();
        }
    }

    @Override
    public AutoCloseable lead(String key, Consumer<HeldLock> task) {
        return Candidate.campaign(cluster, () -> acquireWithin(key, FOREVER).orElseThrow(), task);
    }
}
