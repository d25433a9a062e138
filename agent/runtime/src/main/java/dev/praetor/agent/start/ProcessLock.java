package dev.praetor.agent.start;

import dev.praetor.base.file.FileModes;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stops an agent that was started by mistake before it changes a running agent's files. The operating system releases
 * the lock after a crash. On Unix, closing any other descriptor of the file releases it too.
 */
public final class ProcessLock implements AutoCloseable {

    private static final ProcessLock NONE = new ProcessLock(null);

    private final @Nullable FileChannel channel;

    private ProcessLock(@Nullable FileChannel channel) {
        this.channel = channel;
    }

    /** Creates and locks a data directory, if the agent has one. */
    public static ProcessLock onDataDirectory(@Nullable Path directory) throws StartException {
        if (directory == null) {
            return NONE;
        }
        DataDirectory.open(directory);
        try {
            Set<StandardOpenOption> options = Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            return on(
                    FileChannel.open(directory.resolve("agent.lock"), options, FileModes.initial("rw-------")),
                    "another agent is using the data directory " + directory + "; stop it, or set another data_dir");
        } catch (IOException inaccessible) {
            // Later steps explain a full disk or wrong permissions, or work despite them.
            return NONE;
        }
    }

    /** Locks a file, and takes over its channel. */
    static ProcessLock on(FileChannel channel, String error) throws StartException {
        ProcessLock lock = new ProcessLock(channel);
        if (isLocked(channel)) {
            lock.close();
            throw new StartException(error);
        }
        return lock;
    }

    private static boolean isLocked(FileChannel channel) {
        try {
            // Beyond the content, because Windows lets no other process read a locked range.
            return channel.tryLock(Integer.MAX_VALUE, 1, false) == null;
        } catch (OverlappingFileLockException byThisProcess) {
            return true;
        } catch (IOException fileSystemWithoutLocks) {
            return false;
        }
    }

    @Override
    public void close() {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            // The lock ends with the process.
        }
    }
}
