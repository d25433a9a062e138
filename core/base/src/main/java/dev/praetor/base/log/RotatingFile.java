package dev.praetor.base.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.file.FileAccess;
import dev.praetor.base.file.FileModes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A log file that rotates by age or size. The current file keeps its name, and rotated files get a nanosecond timestamp
 * suffix (config.md section 6, log_file). If another program such as logrotate moves or deletes the file, it is
 * recreated within a second. The first file is accessible only to its owner, and each later one gets the mode and
 * group of the previous one. Thread-safe.
 */
public final class RotatingFile implements LogSink, AutoCloseable {

    private static final long CHECK_INTERVAL_NANOS = 1_000_000_000;
    private static final Set<OpenOption> APPEND =
            Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.APPEND);

    private final Path file;
    private final String stem;
    private final String extension;
    private final long maximumBytes;
    private final Duration maximumAge;
    private final int maximumFiles;
    private final LongSupplier nanoTime;

    @GuardedBy("this")
    private @Nullable OutputStream out;
    /** The file system's key for the open file; {@code null} if it provides none. */
    @GuardedBy("this")
    private @Nullable Object key;

    /** The last known mode and group, which cannot be read once another program has moved the file. */
    @GuardedBy("this")
    private @Nullable FileAccess access;

    @GuardedBy("this")
    private long bytes;

    @GuardedBy("this")
    private long openedNanos;

    @GuardedBy("this")
    private long checkedNanos;

    private RotatingFile(Path file, long maximumBytes, Duration maximumAge, int maximumFiles, LongSupplier nanoTime) {
        this.file = file;
        String name = String.valueOf(file.getFileName());
        int dot = name.lastIndexOf('.');
        this.stem = dot <= 0 ? name : name.substring(0, dot);
        this.extension = dot <= 0 ? "" : name.substring(dot);
        this.maximumBytes = maximumBytes;
        this.maximumAge = maximumAge;
        this.maximumFiles = maximumFiles;
        this.nanoTime = nanoTime;
    }

    /**
     * Opens the file, and deletes the rotated files that exceed the limit.
     *
     * @param path a file, or a directory with a trailing slash to use {@code consul.log} in it
     * @param maximumBytes 0 for no limit
     * @param maximumFiles the number of rotated files to keep; 0 keeps all, negative keeps none
     */
    public static RotatingFile open(String path, long maximumBytes, Duration maximumAge, int maximumFiles)
            throws IOException {
        return open(path, maximumBytes, maximumAge, maximumFiles, System::nanoTime);
    }

    static RotatingFile open(
            String path, long maximumBytes, Duration maximumAge, int maximumFiles, LongSupplier nanoTime)
            throws IOException {
        Path file = Path.of(path.endsWith("/") ? path + "consul.log" : path);
        RotatingFile log = new RotatingFile(file, maximumBytes, maximumAge, maximumFiles, nanoTime);
        try {
            log.reopen();
        } catch (NoSuchFileException e) {
            throw new IOException("open " + file + ": no such file or directory", e);
        }
        // An agent that restarts before each rotation would otherwise never prune.
        log.prune();
        return log;
    }

    private synchronized void reopen() throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        if (directory != null && !Files.isDirectory(directory)) {
            throw new NoSuchFileException(file.toString());
        }
        boolean isNew = Files.notExists(file);
        OutputStream opened =
                Channels.newOutputStream(Files.newByteChannel(file, APPEND, FileModes.initial("rw-------")));
        close();
        out = opened;
        if (isNew && access != null) {
            access.applyTo(file);
        }
        rememberAccess();
        key = keyOfPath();
        bytes = Files.size(file);
        openedNanos = nanoTime.getAsLong();
        checkedNanos = openedNanos;
    }

    @GuardedBy("this")
    private void rememberAccess() {
        access = FileAccess.of(file).orElse(access);
    }

    private @Nullable Object keyOfPath() throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    }

    /** Checks once a second whether the path still refers to the open file, and reopens it if not. */
    @GuardedBy("this")
    private void reopenIfMoved() {
        long now = nanoTime.getAsLong();
        if (now - checkedNanos < CHECK_INTERVAL_NANOS) {
            return;
        }
        checkedNanos = now;
        rememberAccess();
        try {
            if (out == null || isMoved()) {
                reopen();
            }
        } catch (IOException ignored) {
            // The directory is gone or the disk is full. Keep writing to the open file until the next check.
        }
    }

    @GuardedBy("this")
    private boolean isMoved() throws IOException {
        try {
            return !Objects.equals(key, keyOfPath());
        } catch (NoSuchFileException missing) {
            return true;
        }
    }

    @Override
    public synchronized void write(byte[] line) {
        try {
            reopenIfMoved();
            if (out != null && isRotationDue()) {
                rotate();
            }
            if (out != null) {
                out.write(line);
                bytes += line.length;
            }
        } catch (IOException e) {
            // The disk may have room again later; the other output still has the line.
        }
    }

    @GuardedBy("this")
    private boolean isRotationDue() {
        return (maximumBytes > 0 && bytes >= maximumBytes)
                || nanoTime.getAsLong() - openedNanos >= maximumAge.toNanos();
    }

    @GuardedBy("this")
    private void rotate() throws IOException {
        rememberAccess();
        close();
        long now = System.currentTimeMillis() * 1_000_000 + Math.floorMod(System.nanoTime(), 1_000_000);
        Files.move(file, file.resolveSibling(stem + "-" + now + extension));
        prune();
        reopen();
    }

    /** Deletes the oldest rotated files. Other files, such as {@code consul-audit.log}, are not this log's. */
    private void prune() {
        Path directory = file.toAbsolutePath().getParent();
        if (maximumFiles == 0 || directory == null) {
            return;
        }
        Pattern rotated = Pattern.compile(Pattern.quote(stem) + "-[0-9]{19}" + Pattern.quote(extension));
        List<Path> old = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path each : files) {
                if (rotated.matcher(String.valueOf(each.getFileName())).matches()) {
                    old.add(each);
                }
            }
            old.sort(null);
            for (int i = 0; i < old.size() - Math.max(0, maximumFiles); i++) {
                Files.deleteIfExists(old.get(i));
            }
        } catch (IOException | DirectoryIteratorException ignored) {
            // Leftover files must not stop logging. The next rotation tries again.
        }
    }

    @Override
    public synchronized void close() throws IOException {
        if (out != null) {
            out.close();
            out = null;
        }
    }
}
