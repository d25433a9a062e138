package dev.praetor.base.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Replaces a file atomically and durably. After a crash or power failure, the file has either its old or its new
 * contents, and it has the new ones once {@link #commit} has returned. All methods block. Not thread-safe.
 */
public final class DurableFile implements Closeable {

    /** The suffix of the file that a crash during {@link #replace} can leave behind. The next call deletes it. */
    public static final String TEMPORARY_SUFFIX = ".tmp";

    private static final String OWNER_ONLY = "rw-------";
    private static final Set<String> SYNC_UNSUPPORTED = Set.of("Invalid argument", "Operation not supported");

    private final Path target;
    private final Path temporary;
    private final FileChannel channel;

    private DurableFile(Path target, Path temporary, FileChannel channel) {
        this.target = target;
        this.temporary = temporary;
        this.channel = channel;
    }

    /** Replaces a file with one that only its owner can read. Calls for the same file must not overlap. */
    public static void replace(Path file, byte[] content) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + TEMPORARY_SUFFIX);
        Files.deleteIfExists(temporary);
        try (DurableFile next = open(file, temporary)) {
            next.stream().write(content);
            next.commit();
        }
    }

    /** Like {@link #replace(Path, byte[])}, for UTF-8 text. */
    public static void replace(Path file, String text) throws IOException {
        replace(file, text.getBytes(UTF_8));
    }

    /**
     * Starts a replacement that only its owner can read. Closing it without a commit leaves the target unchanged.
     *
     * @param temporary holds the contents until the commit; must be in the target's directory and must not exist
     */
    public static DurableFile open(Path target, Path temporary) throws IOException {
        return new DurableFile(target, temporary, createNew(temporary, OWNER_ONLY));
    }

    /** Returns an unbuffered stream for the new contents. Do not close it. */
    public OutputStream stream() {
        return Channels.newOutputStream(channel);
    }

    /** Syncs the contents, moves them into place and syncs the directory. */
    public void commit() throws IOException {
        channel.force(true);
        channel.close();
        rename(temporary, target);
    }

    /** Discards the contents unless they were committed. */
    @Override
    public void close() throws IOException {
        try {
            channel.close();
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /**
     * Creates a file durably, but not atomically. Fails if it exists.
     *
     * @param permissions such as {@code rw-r--r--}; the umask applies
     */
    public static void create(Path file, byte[] content, String permissions) throws IOException {
        try (FileChannel channel = createNew(file, permissions)) {
            Channels.newOutputStream(channel).write(content);
            channel.force(true);
        }
        syncParent(file);
    }

    /** Durably renames a file or directory within its file system. Its contents must already be synced. */
    public static void rename(Path source, Path target) throws IOException {
        Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
        syncParent(target);
        if (!Objects.equals(source.getParent(), target.getParent())) {
            syncParent(source);
        }
    }

    /** Durably deletes a file if it exists. */
    public static void delete(Path file) throws IOException {
        if (Files.deleteIfExists(file)) {
            syncParent(file);
        }
    }

    /** Durably creates a directory and its missing parents, accessible only to their owner. */
    public static void createDirectories(Path directory) throws IOException {
        createDirectories(directory, "rwx------");
    }

    /** Like {@link #createDirectories(Path)}, but only the umask restricts the access. */
    public static void createSharedDirectories(Path directory) throws IOException {
        createDirectories(directory, "rwxrwxrwx");
    }

    private static void createDirectories(Path directory, String permissions) throws IOException {
        List<Path> missing = new ArrayList<>();
        for (Path each = directory; each != null && !Files.isDirectory(each); each = each.getParent()) {
            missing.add(each);
        }
        Files.createDirectories(directory, FileModes.initial(permissions));
        for (Path created : missing) {
            syncParent(created);
        }
    }

    /** Makes a change to the owner or mode of a file or directory durable. Syncing its parent does not. */
    public static void syncAttributes(Path file) throws IOException {
        if (FileModes.areSupported()) {
            sync(file);
        }
    }

    /** Makes the creation, renaming and deletion of a directory's entries durable. */
    public static void syncDirectory(Path directory) throws IOException {
        sync(directory);
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        } catch (AccessDeniedException unreadable) {
            // Syncing requires opening the directory, which fails on Windows and if it is write-only.
        } catch (IOException failure) {
            // Some network and shared file systems cannot sync directories. Java reports errno only as text.
            if (!SYNC_UNSUPPORTED.contains(String.valueOf(failure.getMessage()))) {
                throw failure;
            }
        }
    }

    /** Returns whether a path must not be replaced: it is not a regular file, or it names a file descriptor. */
    public static boolean isSpecial(Path file) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            return true;
        }
        Path directory = file.toAbsolutePath().getParent();
        return (Files.isSymbolicLink(file) && isDescriptor(file.resolveSibling(Files.readSymbolicLink(file))))
                || (directory != null && Files.exists(directory) && isDescriptor(directory.toRealPath()));
    }

    /** On macOS, {@code /dev/fd} is not a link into {@code /proc}. */
    private static boolean isDescriptor(Path path) {
        return path.startsWith("/proc") || path.startsWith("/dev/fd");
    }

    private static void syncParent(Path file) throws IOException {
        syncDirectory(Objects.requireNonNull(file.toAbsolutePath().getParent()));
    }

    private static FileChannel createNew(Path file, String permissions) throws IOException {
        return FileChannel.open(
                file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), FileModes.initial(permissions));
    }
}
