package dev.praetor.migration.replay;

import dev.praetor.base.file.DurableFile;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.snapshot.archive.ArchiveReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** The file with Consul's state at the cut. It is Consul's own archive, so both products can restore it. Calls block. */
public final class FinalSnapshot {

    /** The Raft log shares the disk, and a server exits if it cannot append. */
    private static final long RESERVED_BYTES = 128L << 20;

    private static final int CHUNK_BYTES = 1 << 20;

    private FinalSnapshot() {}

    /**
     * Saves and verifies an archive, and returns the file, which only its owner can read.
     *
     * @throws IOException if the archive is corrupt or does not fit; no partial file remains
     */
    public static Path save(Path dataDirectory, long cut, InputStream archive) throws IOException {
        Path directory = dataDirectory.toAbsolutePath().resolve("takeover");
        Path file = directory.resolve("consul-" + cut + ".snap");
        Path temporary = directory.resolve(UUID.randomUUID() + DurableFile.TEMPORARY_SUFFIX);
        try {
            DurableFile.createDirectories(directory);
            deletePartialFiles(directory);
            try (DurableFile next = DurableFile.open(file, temporary)) {
                copy(archive, next.stream(), directory);
                try (InputStream written = Files.newInputStream(temporary)) {
                    ArchiveReader.read(written, state -> state.transferTo(OutputStream.nullOutputStream()));
                }
                next.commit();
            }
        } catch (FileSystemException failure) {
            // Its message may be only a path.
            throw new IOException(
                    "cannot write " + file + ": "
                            + Objects.requireNonNullElse(failure.getReason(), "the directory is not writable"),
                    failure);
        }
        return file;
    }

    private static void deletePartialFiles(Path directory) throws IOException {
        try (DirectoryStream<Path> leftByCrashes =
                Files.newDirectoryStream(directory, "*" + DurableFile.TEMPORARY_SUFFIX)) {
            for (Path file : leftByCrashes) {
                Files.deleteIfExists(file);
            }
        }
    }

    private static void copy(InputStream archive, OutputStream out, Path directory) throws IOException {
        FileStore disk = Files.getFileStore(directory);
        for (byte[] chunk = archive.readNBytes(CHUNK_BYTES);
                chunk.length > 0;
                chunk = archive.readNBytes(CHUNK_BYTES)) {
            if (disk.getUsableSpace() < RESERVED_BYTES + chunk.length) {
                throw new IOException(
                        "the snapshot would leave less than " + (RESERVED_BYTES >> 20) + " MiB free in " + directory);
            }
            out.write(chunk);
        }
    }

    /** Returns the first difference from a state, which names a table and a record but no secret. */
    public static Optional<String> difference(Path file, StateSnapshot state, long cut) throws IOException {
        try (InputStream archive = Files.newInputStream(file)) {
            return Replica.difference(state, cut, archive);
        }
    }
}
