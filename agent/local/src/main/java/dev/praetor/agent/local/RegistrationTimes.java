package dev.praetor.agent.local;

import dev.praetor.base.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The last registration time of each local service, on the monotonic clock. Guarded by the lock of {@link Registrar}.
 */
final class RegistrationTimes {

    private final Clock clock;
    private final Map<String, Long> nanos = new HashMap<>();

    RegistrationTimes(Clock clock) {
        this.clock = clock;
    }

    /** Records a registration at the current time. */
    void registered(String id) {
        nanos.put(id, clock.nanoTime());
    }

    /**
     * Records a registration from before startup, unless there is a newer one.
     *
     * @param wallMillis the wall clock time of the registration
     */
    void restored(String id, long wallMillis) {
        long ago = Math.max(0, clock.wallMillis() - wallMillis);
        nanos.putIfAbsent(id, clock.nanoTime() - TimeUnit.MILLISECONDS.toNanos(ago));
    }

    void removed(String id) {
        nanos.remove(id);
    }

    /** Whether a service was registered after a time. */
    boolean isAfter(String id, long time) {
        Long registered = nanos.get(id);
        return registered != null && registered - time > 0;
    }
}
