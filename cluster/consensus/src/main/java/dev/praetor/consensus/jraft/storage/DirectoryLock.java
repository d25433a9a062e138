package dev.praetor.consensus.jraft.storage;

import dev.praetor.base.file.FileModes;
import dev.praetor.consensus.ConsensusStartException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a server and the commands that read or change its Raft files from running at the same time. RocksDB's lock is
 * not enough, because a server that waits for a repair has not opened its log. Confined to one thread at a time.
 */
public final class DirectoryLock implements AutoCloseable {
    /** An empty file beside the Raft directory. It stays when the lock is released. */
    private static final String NAME = "server.lock";

    private final List<FileChannel> channels = new ArrayList<>();

    private DirectoryLock() {}

    /**
     * Locks a server's files.
     *
     * @param directory the Raft directory, or null if the log is in memory
     * @throws ConsensusStartException if a server or a command is using them
     */
    public static DirectoryLock forServer(@Nullable Path directory) {
        DirectoryLock lock = new DirectoryLock();
        if (directory == null) {
            return lock;
        }
        Path file = directory.resolveSibling(NAME);
        try {
            Set<StandardOpenOption> options = Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (!lock.hold(FileChannel.open(file, options, FileModes.initial("rw-------")), false)) {
                lock.close();
                throw new ConsensusStartException(
                        "cannot use the Raft data in " + directory + ": it is locked" + LogDirectory.IN_USE, null);
            }
        } catch (IOException inaccessible) {
            // The log has its own lock, and its errors explain a full disk or wrong permissions.
        }
        return lock;
    }

    /**
     * Locks the files for a command. It creates nothing, so it works on a read-only file system.
     *
     * @throws IOException if a server is using them, or permissions prevent the check
     */
    public static DirectoryLock forCommand(Path directory) throws IOException {
        DirectoryLock lock = new DirectoryLock();
        try (DirectoryLock probe = new DirectoryLock()) {
            // A server that could not create its lock file holds only the locks of its databases.
            if (lock.share(directory.resolveSibling(NAME))
                    && lock.share(directory.resolve("log/LOCK"))
                    && probe.share(directory.resolveSibling("history/LOCK"))) {
                return lock;
            }
            throw new IOException("a running server is using " + directory + "; stop it first");
        } catch (IOException failure) {
            lock.close();
            throw failure;
        }
    }

    private boolean share(Path file) throws AccessDeniedException {
        try {
            return hold(FileChannel.open(file, StandardOpenOption.READ), true);
        } catch (AccessDeniedException denied) {
            throw denied;
        } catch (IOException missingOrDamaged) {
            return true;
        }
    }

    private boolean hold(FileChannel channel, boolean shared) throws IOException {
        channels.add(channel);
        try {
            return channel.tryLock(0, Long.MAX_VALUE, shared) != null;
        } catch (OverlappingFileLockException heldByThisProcess) {
            return false;
        }
    }

    @Override
    public void close() {
        channels.forEach(IOUtils::closeQuietly);
    }
}
