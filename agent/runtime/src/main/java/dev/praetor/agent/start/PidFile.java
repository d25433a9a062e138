package dev.praetor.agent.start;

import dev.praetor.base.go.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The PID file, which exists while the agent runs. */
public final class PidFile {

    private final String path;

    private PidFile(String path) {
        this.path = path;
    }

    /** Writes the file, unless the path is empty. */
    public static PidFile write(String path) throws StartException {
        if (!path.isEmpty()) {
            try {
                Files.writeString(
                        Path.of(path), Long.toString(ProcessHandle.current().pid()));
            } catch (IOException e) {
                throw new StartException("Could not open pid file: open " + path + ": " + FileErrors.reason(e));
            }
        }
        return new PidFile(path);
    }

    /** Removes the file, unless another agent has written its own ID to it since. */
    public void remove() {
        if (path.isEmpty()) {
            return;
        }
        try {
            if (Files.readString(Path.of(path))
                    .equals(Long.toString(ProcessHandle.current().pid()))) {
                Files.delete(Path.of(path));
            }
        } catch (IOException e) {
            // The next start overwrites a leftover PID file.
        }
    }
}
