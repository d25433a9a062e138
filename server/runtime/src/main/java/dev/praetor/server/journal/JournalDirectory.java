package dev.praetor.server.journal;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The directory of a journal on disk. */
class JournalDirectory {

    /**
     * The free space, in bytes, below which the journal drops old records. A server exits if it cannot append to its
     * Raft log, which is usually on the same disk.
     */
    static final long RESERVE = 128 << 20;

    /**
     * The free space, in bytes, below which the journal gives up all its files. Dropping old records is too slow by then,
     * and itself needs room for a compaction. The Raft log takes space in large steps: it preallocates its next file, and
     * flushes up to three write buffers.
     */
    static final long LAST_RESERVE = 80 << 20;

    /** The names that RocksDB uses. A mount point or the target of a link may hold other files too. */
    private static final Pattern OWN_FILES = Pattern.compile(
            "CURRENT|IDENTITY|LOCK|LOG(\\.old\\.\\d+)?|(MANIFEST|OPTIONS)-\\d+(\\.dbtmp)?|\\d{6,}\\.(sst|log|blob|dbtmp)(\\.trash)?");

    private final Path path;

    JournalDirectory(Path path) {
        this.path = path;
    }

    /** @throws StoreException if the files are damaged or cannot be created */
    final RocksStore open() {
        return new RocksStore(path);
    }

    /** Returns the free space on the disk, or {@link Long#MAX_VALUE} if it is unknown. */
    long freeBytes() {
        for (Path existing = path.toAbsolutePath(); existing != null; existing = existing.getParent()) {
            if (Files.exists(existing)) {
                return existing.toFile().getTotalSpace() == 0
                        ? Long.MAX_VALUE
                        : existing.toFile().getUsableSpace();
            }
        }
        return Long.MAX_VALUE;
    }

    /** Returns whether the disk is about to fill up, and deleting the journal would make a difference. */
    final boolean isInTheWay() {
        File[] files = freeBytes() < LAST_RESERVE ? path.toFile().listFiles(file -> isOwn(file.toPath())) : null;
        return files != null && Stream.of(files).mapToLong(File::length).sum() > JournalWriter.MIN_BYTES;
    }

    private static boolean isOwn(Path file) {
        return OWN_FILES.matcher(String.valueOf(file.getFileName())).matches() && Files.isRegularFile(file);
    }

    /**
     * Deletes the journal's files. The directory stays, because it may be a mount point or a link.
     *
     * @throws StoreException if a file cannot be deleted
     */
    final void clear() {
        try {
            if (Files.isRegularFile(path)) {
                Files.delete(path);
            } else if (Files.isDirectory(path)) {
                // Without this file, a partly deleted database is never opened.
                Files.deleteIfExists(path.resolve("CURRENT"));
                try (Stream<Path> files = Files.list(path)) {
                    for (Path file : files.filter(JournalDirectory::isOwn).toList()) {
                        Files.deleteIfExists(file);
                    }
                }
            }
        } catch (IOException | UncheckedIOException cause) {
            throw new StoreException("cannot delete " + cause.getMessage(), cause);
        }
    }

    @Override
    public final String toString() {
        return path.toString();
    }
}
