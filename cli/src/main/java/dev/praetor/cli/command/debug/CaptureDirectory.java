package dev.praetor.cli.command.debug;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.file.DurableFile;
import dev.praetor.base.file.FileModes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * The directory that a capture is written to. After it is closed, requests that are still running can no longer write
 * to it, so they cannot change the archive. Thread-safe.
 */
final class CaptureDirectory {

    private final Path directory;

    @GuardedBy("this")
    private boolean closed;

    /** Creates the directory for its owner only, because logs and settings may hold secrets. */
    CaptureDirectory(Path directory) throws IOException {
        DurableFile.createDirectories(directory);
        this.directory = directory;
    }

    /** Writes a file, creating parent directories as needed. */
    synchronized void write(String name, byte[] content) throws IOException {
        if (closed) {
            return;
        }
        Path file = directory.resolve(name);
        Path parent = file.getParent();
        if (parent != null) {
            Files.createDirectories(parent);
        }
        Files.write(file, content);
    }

    synchronized void append(String name, byte[] content, int offset, int length) throws IOException {
        if (closed) {
            throw new IOException("the capture has finished");
        }
        try (OutputStream out =
                Files.newOutputStream(directory.resolve(name), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            out.write(content, offset, length);
        }
    }

    synchronized void close() {
        closed = true;
    }

    /** Packs the directory into an archive that only its owner can read, then deletes the directory. */
    void pack(Path archive) throws IOException {
        close();
        Files.deleteIfExists(archive);
        Files.createFile(archive, FileModes.initial("rw-------"));
        Path top = directory.toAbsolutePath().normalize();
        try (OutputStream out = Files.newOutputStream(archive);
                TarArchiveOutputStream tar = new TarArchiveOutputStream(new GZIPOutputStream(out), "UTF-8");
                Stream<Path> files = Files.walk(top)) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_STAR);
            for (Path file : files.sorted().toList()) {
                TarArchiveEntry entry = new TarArchiveEntry(
                        file, top.getFileName().resolve(top.relativize(file)).toString());
                // The archive is meant for other people, who need not learn the user's account.
                entry.setIds(0, 0);
                entry.setNames("root", "root");
                tar.putArchiveEntry(entry);
                if (!Files.isDirectory(file)) {
                    Files.copy(file, tar);
                }
                tar.closeArchiveEntry();
            }
        }
        List<Path> all;
        try (Stream<Path> walked = Files.walk(directory)) {
            all = walked.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path each : all) {
            Files.delete(each);
        }
    }
}
