package dev.praetor.base.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.event.Level;

/** Tells systemd's journal the priority of each line, with a prefix that the journal removes (sd-daemon(3)). */
public enum SystemdJournal {
    STANDARD_OUTPUT("/proc/self/fd/1"),
    STANDARD_ERROR("/proc/self/fd/2");

    private final String descriptor;

    SystemdJournal(String descriptor) {
        this.descriptor = descriptor;
    }

    /** Whether the stream leads to the journal. A process also inherits the variable if its output is redirected. */
    public boolean isConnected(Map<String, String> environment) {
        String journal = environment.get("JOURNAL_STREAM");
        if (journal == null) {
            return false;
        }
        try {
            Map<String, Object> stream = Files.readAttributes(Path.of(descriptor), "unix:dev,ino");
            return journal.equals(stream.get("dev") + ":" + stream.get("ino"));
        } catch (IOException | UnsupportedOperationException unknown) {
            return false;
        }
    }

    public static LogFormat withPriority(LogFormat format) {
        return (out, line) -> {
            StringBuilder text = new StringBuilder();
            format.append(text, line);
            out.append(withPriority(line.level(), text.toString())).append('\n');
        };
    }

    /** Prefixes every line, because each becomes an entry of its own. Drops a final newline. */
    public static String withPriority(Level level, String text) {
        String prefix = switch (level) {
            case ERROR -> "<3>";
            case WARN -> "<4>";
            case INFO -> "<6>";
            case DEBUG, TRACE -> "<7>";
        };
        return text.lines().map(prefix::concat).collect(Collectors.joining("\n"));
    }
}
