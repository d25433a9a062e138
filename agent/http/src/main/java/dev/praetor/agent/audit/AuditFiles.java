package dev.praetor.agent.audit;

import dev.praetor.agent.config.AuditConfig;
import dev.praetor.base.file.FileModes;
import dev.praetor.base.go.FileErrors;
import dev.praetor.base.time.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a series of files named {@code NAME-UNIXNANOS.EXT}. Files are never renamed, so log shippers can follow them.
 * Rotation deletes only files with such names. Used by one thread at a time.
 */
final class AuditFiles implements AuditOutput {

    private static final Logger LOG = LoggerFactory.getLogger("agent.audit");
    private static final int BATCH_BYTES = 64 * 1024;
    private static final long CHECK_INTERVAL_NANOS = 1_000_000_000;

    private final AuditConfig.Sink sink;
    private final Clock clock;
    private final Path directory;
    private final String prefix;
    private final String extension;

    private Path file;
    private FileChannel channel;
    private long size;
    private long openedNanos;
    private long checkedNanos;

    private AuditFiles(AuditConfig.Sink sink, Clock clock) throws IOException {
        this.sink = sink;
        this.clock = clock;
        directory = Objects.requireNonNull(sink.path().getParent());
        String name = String.valueOf(sink.path().getFileName());
        int dot = name.lastIndexOf('.');
        prefix = (dot <= 0 ? name : name.substring(0, dot)) + "-";
        extension = dot <= 0 ? "" : name.substring(dot);
        file = nextFile();
        channel = create(file);
        openedNanos = clock.nanoTime();
        checkedNanos = openedNanos;
    }

    /** Creates the directory if needed, and starts a new file. */
    static AuditFiles open(AuditConfig.Sink sink, Clock clock) throws IOException {
        AuditFiles files = new AuditFiles(sink, clock);
        files.prune();
        return files;
    }

    @Override
    public int write(List<byte[]> lines) throws IOException {
        if (isRotationDue(lines.getFirst().length) || isGone()) {
            rotate();
        }
        long room = sink.rotateBytes() == 0 ? BATCH_BYTES : Math.min(BATCH_BYTES, sink.rotateBytes() - size);
        Batch batch = AuditOutput.batch(lines, room);
        int written = 0;
        try {
            while (batch.bytes().hasRemaining()) {
                written += channel.write(batch.bytes());
            }
        } catch (IOException e) {
            // A full disk must not leave half a line.
            channel.truncate(Math.max(0, channel.size() - written));
            throw e;
        }
        size += written;
        return batch.lines();
    }

    /** An empty file is never rotated, so that a full disk does not replace the history with empty files. */
    private boolean isRotationDue(int nextLineBytes) {
        Duration maxAge = sink.rotateDuration();
        return size > 0
                && ((sink.rotateBytes() > 0 && size + nextLineBytes > sink.rotateBytes())
                        || (!maxAge.isZero() && clock.nanoTime() - openedNanos >= maxAge.toNanos()));
    }

    /** Checks once a second whether another program has moved or deleted the file. */
    private boolean isGone() {
        long now = clock.nanoTime();
        if (now - checkedNanos < CHECK_INTERVAL_NANOS) {
            return false;
        }
        boolean gone = Files.notExists(file);
        if (!gone) {
            checkedNanos = now;
        }
        return gone;
    }

    private void rotate() throws IOException {
        Path next = nextFile();
        FileChannel previous = channel;
        channel = create(next);
        file = next;
        size = 0;
        openedNanos = clock.nanoTime();
        previous.close();
        prune();
    }

    /** Returns a name that sorts after all existing ones, even if the clock has gone back. */
    private Path nextFile() throws IOException {
        Files.createDirectories(directory);
        long timestamp = clock.wallMillis() * 1_000_000;
        List<Long> existing = timestamps();
        return fileAt(existing.isEmpty() ? timestamp : Math.max(timestamp, existing.getLast() + 1));
    }

    private Path fileAt(long timestamp) {
        return directory.resolve(prefix + timestamp + extension);
    }

    private FileChannel create(Path path) throws IOException {
        String mode = PosixFilePermissions.toString(sink.mode());
        FileChannel created = FileChannel.open(
                path, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.APPEND), FileModes.initial(mode));
        try {
            // The umask may have removed permissions.
            FileModes.set(path, mode);
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("file", path)
                    .addKeyValue("error", FileErrors.reason(e))
                    .log("failed to set the mode of an audit file");
        }
        return created;
    }

    private void prune() {
        if (sink.maxFiles() == 0) {
            return;
        }
        try {
            List<Long> timestamps = timestamps();
            for (int i = 0; i < timestamps.size() - sink.maxFiles(); i++) {
                Files.deleteIfExists(fileAt(timestamps.get(i)));
            }
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("directory", directory)
                    .addKeyValue("error", FileErrors.reason(e))
                    .log("failed to delete old audit files");
        }
    }

    /** Returns the timestamps of the sink's files, oldest first. */
    private List<Long> timestamps() throws IOException {
        Pattern names = Pattern.compile(Pattern.quote(prefix) + "([1-8][0-9]{18})" + Pattern.quote(extension));
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(each -> names.matcher(String.valueOf(each.getFileName())))
                    .filter(Matcher::matches)
                    .map(name -> Long.parseLong(name.group(1)))
                    .sorted()
                    .toList();
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Deletes an empty file, so that failed starts do not push the history out of {@code rotate_max_files}. */
    @Override
    public void close() throws IOException {
        try (FileChannel last = channel) {
            last.force(true);
        }
        if (size == 0) {
            Files.deleteIfExists(file);
        }
    }
}
