package dev.praetor.server.cleanup;

import dev.praetor.protocol.settings.CleanupSettings;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Tracks failed client agents and decides when to remove them. Times are monotonic nanoseconds. Not thread-safe. */
final class FailedClients {

    /**
     * The longest wait before cleanup resumes after a pause. When a partition heals, agents reconnect one by one. The
     * pause ends while the last of them are still failed, and they would otherwise be removed at once.
     */
    private static final Duration RECONNECT_TIME = Duration.ofMinutes(1);

    /** The time of each failure, oldest first. */
    private final Map<String, Long> failedAt = new LinkedHashMap<>();

    private boolean paused;
    private long resumeAt;

    FailedClients(long now) {
        resumeAt = now;
    }

    void add(String name, long now) {
        failedAt.putIfAbsent(name, now);
    }

    void remove(String name) {
        failedAt.remove(name);
    }

    int size() {
        return failedAt.size();
    }

    /** Returns whether the last {@link #evaluate} found a mass failure. */
    boolean paused() {
        return paused;
    }

    /**
     * Pauses or resumes, and returns the agents to remove now.
     *
     * @param clients the number of client agents, including the failed ones
     */
    List<String> evaluate(CleanupSettings settings, int clients, long now) {
        long timeout = settings.failedNodeAfter().toNanos();
        boolean wasPaused = paused;
        paused = settings.enabled() && size() > 1 && (double) size() / clients > settings.maxFailedShare();
        if (wasPaused && !paused) {
            resumeAt = now + Math.min(timeout, RECONNECT_TIME.toNanos());
        }
        if (!settings.enabled() || paused || now - resumeAt < 0) {
            return List.of();
        }
        return failedAt.entrySet().stream()
                .takeWhile(failure -> now - failure.getValue() >= timeout)
                .map(Map.Entry::getKey)
                .toList();
    }
}
