package dev.praetor.check;

import dev.praetor.model.catalog.HealthCheck;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * When a check last showed that its target works, unless it has failed since. A status cannot tell: it outlasts the
 * program until a TTL or a failure threshold runs out. Times are monotonic nanoseconds. Thread-safe.
 */
public final class LastSuccess {

    private volatile @Nullable Long nanos;

    /**
     * Records a result.
     *
     * @param sentAt when the heartbeat arrived or the probe began, because a probe's response may be from an earlier program
     */
    public void record(String status, long sentAt) {
        nanos = status.equals(HealthCheck.PASSING) ? Long.valueOf(sentAt) : null;
    }

    public boolean isWithin(Duration age, long now) {
        Long at = nanos;
        return at != null && Duration.ofNanos(now - at).compareTo(age) <= 0;
    }
}
