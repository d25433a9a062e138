package dev.praetor.cli.command.snapshot;

import dev.praetor.model.snapshot.SnapshotMeta;
import dev.praetor.model.snapshot.SnapshotMetaCodec;
import dev.praetor.state.snapshot.archive.ArchiveException;
import dev.praetor.state.snapshot.archive.ArchiveReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * The result of reading a snapshot's state, or the reason that it failed. If the archive is corrupt and its state is
 * unreadable too, the corruption is reported, because it is the likely cause. Not thread-safe.
 *
 * @param <T> the type of the result
 */
final class SnapshotReadResult<T> {

    private final T result;
    private SnapshotMeta meta = SnapshotMetaCodec.INSTANCE.zero();
    private String error = "";

    SnapshotReadResult(T result) {
        this.result = result;
    }

    /** Reads a state stream into the result. */
    @FunctionalInterface
    interface StateReader<T> {

        void read(T result, InputStream state) throws IOException;
    }

    /** Reads a snapshot. Errors are available from {@link #error}. */
    void read(InputStream archive, StateReader<T> reader) {
        read(archive, _ -> {}, reader);
    }

    /** Also passes on the unverified metadata as it is read. */
    void read(InputStream archive, Consumer<SnapshotMeta> metaConsumer, StateReader<T> reader) {
        try {
            meta = ArchiveReader.read(archive, metaConsumer, state -> {
                        try {
                            reader.read(result, state);
                        } catch (ArchiveException corrupt) {
                            throw corrupt;
                        } catch (IOException unknown) {
                            error = "Error extracting snapshot data: " + unknown.getMessage();
                        }
                    })
                    .meta();
        } catch (IOException corrupt) {
            String text = String.valueOf(corrupt.getMessage());
            boolean directory = text.toLowerCase(Locale.ROOT).endsWith(": is a directory");
            error = "Error reading snapshot: " + (directory ? "failed to decompress snapshot: " : "") + text;
        }
    }

    /** Reads a state that is not in an archive, so no checksum is verified. Errors are available from {@link #error}. */
    void readUnpacked(InputStream state, Path metaFile, StateReader<T> reader) {
        try (InputStream text = SnapshotInputFile.open(metaFile.toString())) {
            meta = ArchiveReader.readUnpackedMeta(text);
        } catch (ArchiveException malformed) {
            error = "Error parsing meta.json from internal snapshot dir: " + malformed.getMessage();
            return;
        } catch (IOException missing) {
            error = "Error reading meta.json from internal snapshot dir: " + missing.getMessage();
            return;
        }
        try {
            reader.read(result, state);
        } catch (IOException unreadable) {
            error = "Error extracting snapshot data: " + unreadable.getMessage();
        }
    }

    /** A user-facing error message, or an empty string on success. */
    String error() {
        return error;
    }

    T result() {
        return result;
    }

    SnapshotMeta meta() {
        return meta;
    }
}
