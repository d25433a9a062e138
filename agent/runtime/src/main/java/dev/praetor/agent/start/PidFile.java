package dev.praetor.agent.start;

import dev.praetor.base.go.FileErrors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/** The PID file, which exists and is locked while the agent runs. */
public final class PidFile implements AutoCloseable {

    private final String path;
    private final @Nullable ProcessLock lock;

    private PidFile(String path, @Nullable ProcessLock lock) {
        this.path = path;
        this.lock = lock;
    }

    /**
     * Writes the file, unless the path is empty.
     *
     * @throws StartException if that fails, or the file belongs to a running agent
     */
    public static PidFile write(String path) throws StartException {
        if (path.isEmpty()) {
            return new PidFile(path, null);
        }
        try {
            FileChannel file = FileChannel.open(Path.of(path), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            ProcessLock lock = ProcessLock.on(
                    file, "another agent is using the PID file " + path + "; stop it, or set another pid_file");
            if (file.size() > 0) {
                file.truncate(0);
            }
            file.write(ByteBuffer.wrap(pid().getBytes(StandardCharsets.US_ASCII)));
            return new PidFile(path, lock);
        } catch (IOException e) {
            throw new StartException("Could not open pid file: open " + path + ": " + FileErrors.reason(e));
        }
    }

    private static String pid() {
        return Long.toString(ProcessHandle.current().pid());
    }

    /** Removes the file, unless another program has written its own ID to it since. */
    @Override
    public void close() {
        if (lock == null) {
            return;
        }
        try (lock) {
            if (Files.readString(Path.of(path)).equals(pid())) {
                Files.delete(Path.of(path));
            }
        } catch (IOException e) {
            // The next start overwrites a leftover PID file.
        }
    }
}
