package dev.praetor.agent.sync;

import dev.praetor.base.time.Timers;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Defers syncing checks whose only change is their output, by several minutes or until another change. A check's
 * first output is never deferred. Guarded by the lock of {@link Reconciler}.
 */
final class DeferredOutputs {

    private final SyncSettings settings;
    private final Timers timers;
    private final RandomGenerator random;
    private final Consumer<String> onDue;
    private final Map<String, Timers.Timeout> waiting = new HashMap<>();
    private final Set<String> overdue = new HashSet<>();

    /**
     * @param onDue called without a lock when a check's deferral expires
     */
    DeferredOutputs(SyncSettings settings, Timers timers, RandomGenerator random, Consumer<String> onDue) {
        this.settings = settings;
        this.timers = timers;
        this.random = random;
        this.onDue = onDue;
    }

    boolean canDefer(String checkId) {
        return settings.checkUpdateInterval().isPositive() && !overdue.contains(checkId);
    }

    void defer(Set<String> checkIds) {
        for (String checkId : checkIds) {
            waiting.computeIfAbsent(
                    checkId, id -> timers.schedule(SyncPace.outputDelay(settings, random), () -> onDue.accept(id)));
        }
    }

    void markDue(String checkId) {
        waiting.remove(checkId);
        overdue.add(checkId);
    }

    /** Records that the catalog has the latest output, or no longer has the check. */
    void settled(String checkId) {
        overdue.remove(checkId);
        Timers.Timeout timeout = waiting.remove(checkId);
        if (timeout != null) {
            timeout.cancel();
        }
    }

    void cancel() {
        waiting.values().forEach(Timers.Timeout::cancel);
    }
}
