package dev.praetor.server.endpoint.follow;

import dev.praetor.base.memory.BoundedCache;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.time.Timers;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.follow.FollowTarget;
import dev.praetor.state.table.HeapSize;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The instances that event streams on other agents have just received. If a service changes again before the agent's
 * next query arrives, this lets the server still send only the difference. Thread-safe.
 */
final class SentInstances {

    private static final int MAX_RESULTS = 1024;

    /** Much longer than a round trip. A result must expire, because it retains rows that the state has replaced. */
    private static final Duration RETENTION = Duration.ofSeconds(5);

    /** Smaller results are cheap to send again. */
    private static final int MIN_INSTANCES = 16;

    /** What a result adds for each instance, in bytes. The rows themselves belong to the state. */
    private static final int INSTANCE_BYTES = 96;

    /** @param permissions the fingerprint of the token's permissions */
    record Key(FollowTarget target, String filter, String permissions, long index) {}

    private final BoundedCache<Key, List<CheckServiceNode>> results =
            new BoundedCache<>(MAX_RESULTS, HeapShare.SENT_INSTANCES, HeapShare.SENT_INSTANCES.bytes(), this::trim);
    private final Timers timers;
    private final AtomicBoolean sweeping = new AtomicBoolean();

    SentInstances(Timers timers) {
        this.timers = timers;
    }

    @Nullable
    List<CheckServiceNode> get(Key key) {
        return results.get(key);
    }

    /** @param changed the instances whose previous version only an earlier result may still retain */
    void put(Key key, List<CheckServiceNode> instances, List<CheckServiceNode> changed) {
        if (instances.size() >= MIN_INSTANCES && results.get(key) == null) {
            long bytes = HeapSize.of(key) + (long) INSTANCE_BYTES * instances.size() + HeapSize.of(changed);
            results.putIfRoom(key, instances, bytes, _ -> true);
            scheduleSweep();
        }
    }

    private void scheduleSweep() {
        if (results.size() > 0 && sweeping.compareAndSet(false, true)) {
            List<Key> expiring = results.keys();
            timers.schedule(RETENTION, () -> {
                expiring.forEach(results::remove);
                sweeping.set(false);
                scheduleSweep();
            });
        }
    }

    private void trim() {
        results.trim(_ -> true);
    }
}
