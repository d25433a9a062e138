package dev.praetor.cli.command.snapshot;

import dev.praetor.cli.format.LogLine;
import dev.praetor.model.snapshot.SnapshotMeta;
import dev.praetor.model.snapshot.SnapshotMetaCodec;
import dev.praetor.state.snapshot.archive.ArchiveException;
import dev.praetor.state.snapshot.archive.ArchiveReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;

/**
 * The result of reading a snapshot's state, or the reason that it failed. If the archive is corrupt and its state is
 * unreadable too, the corruption is reported, because it is the likely cause. Not thread-safe.
 *
 * @param <T> the type of the result
 */
final class SnapshotReadResult<T> {

    private final T result;
    private SnapshotMeta meta = SnapshotMetaCodec.INSTANCE.zero();
    private String problem = "";

    SnapshotReadResult(T result) {
        this.result = result;
    }

    /** Reads a state stream into the result. */
    @FunctionalInterface
    interface Reading<T> {

        void read(T result, InputStream state) throws IOException;
    }

    /** Reads a snapshot. Errors are available from {@link #problem}. */
    void read(InputStream archive, Reading<T> reading) {
        try {
            meta = ArchiveReader.read(archive, state -> {
                        try {
                            reading.read(result, state);
                        } catch (ArchiveException damaged) {
                            throw damaged;
                        } catch (IOException unknown) {
                            problem = "Error extracting snapshot data: " + unknown.getMessage();
                        }
                    })
                    .meta();
        } catch (IOException damaged) {
            String text = String.valueOf(damaged.getMessage());
            boolean directory = text.toLowerCase(Locale.ROOT).endsWith(": is a directory");
            problem = "Error reading snapshot: " + (directory ? "failed to decompress snapshot: " : "") + text;
            if (damaged instanceof ArchiveException archived
                    && !archived.stream().isEmpty()) {
                problem = LogLine.now("ERROR", "Failed to close snapshot decompressor", archived.stream())
                        + System.lineSeparator()
                        + problem;
            }
        }
    }

    /** A user-facing error message, or an empty string on success. */
    String problem() {
        return problem;
    }

    T result() {
        return result;
    }

    SnapshotMeta meta() {
        return meta;
    }
}
