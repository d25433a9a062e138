package dev.praetor.base.metrics;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.task.Tasks;
import java.util.Map;

/**
 * Adds the failures that {@link Tasks} counted since the last collection to the counter {@code task.failed}.
 * Thread-safe.
 */
final class TaskFailureCollector {

    @GuardedBy("this")
    private Map<String, Long> collected = Tasks.failures();

    synchronized void collect(Metrics metrics) {
        Map<String, Long> current = Tasks.failures();
        current.forEach((task, count) -> {
            long added = count - collected.getOrDefault(task, 0L);
            if (added > 0) {
                metrics.counter("task.failed", new Label("task", task)).add((double) added);
            }
        });
        collected = current;
    }
}
