package dev.praetor.base.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Recognizes messages that repeat within a window of one minute. Thread-safe. */
final class RecentMessages {
    private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int MAX_MESSAGES = 64;
    private static final int MAX_LENGTH = 1024;

    @GuardedBy("this")
    private final Set<String> seen = new HashSet<>();

    @GuardedBy("this")
    private long windowStart;

    synchronized boolean isRepeat(String message, long nowNanos) {
        if (seen.isEmpty() || seen.size() == MAX_MESSAGES || nowNanos - windowStart >= WINDOW_NANOS) {
            seen.clear();
            windowStart = nowNanos;
        }
        return message.length() <= MAX_LENGTH && !seen.add(message);
    }
}
