package dev.praetor.embedded;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.log.LogSink;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;

/** Keeps the most recent log lines for diagnosing test failures. Thread-safe. */
final class RecentLogLines implements LogSink {

    private static final int MAX_LINES = 500;

    @GuardedBy("this")
    private final Deque<String> lines = new ArrayDeque<>();

    @Override
    public synchronized void write(byte[] line) {
        if (lines.size() == MAX_LINES) {
            lines.removeFirst();
        }
        lines.addLast(new String(line, StandardCharsets.UTF_8));
    }

    synchronized String text() {
        return String.join("", lines);
    }
}
