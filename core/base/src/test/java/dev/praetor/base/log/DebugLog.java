package dev.praetor.base.log;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.event.Level;

/** Records this process's log at the debug level. */
public final class DebugLog {

    private DebugLog() {}

    /** Runs an action, and returns what follows the prefix in each debug line that has it. */
    public static List<String> during(String prefix, Runnable action) {
        List<String> lines = new CopyOnWriteArrayList<>();
        try (LogSystem.Attachment _ = LogSystem.current()
                .attach(Level.DEBUG, LogFormat.TEXT, line -> lines.add(new String(line, StandardCharsets.UTF_8)))) {
            action.run();
        }
        return lines.stream()
                .filter(line -> line.contains("[DEBUG]") && line.contains(prefix))
                .map(line ->
                        line.substring(line.indexOf(prefix) + prefix.length()).strip())
                .toList();
    }
}
