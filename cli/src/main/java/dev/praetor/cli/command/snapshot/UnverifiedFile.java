package dev.praetor.cli.command.snapshot;

import dev.praetor.base.file.DurableFile;
import dev.praetor.base.go.FileErrors;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * A temporary file next to its target, named with an {@code .unverified} suffix. It is created on the first write and
 * is readable only by its owner. {@link #commit} durably replaces the target; otherwise {@link #close} deletes it. Not
 * thread-safe.
 */
final class UnverifiedFile extends OutputStream {

    private final String target;
    private final String name;
    private @Nullable DurableFile out;
    private String error = "";

    /**
     * Chooses the temporary name without creating the file.
     *
     * @param target the final file name
     */
    UnverifiedFile(String target) {
        this.target = target;
        this.name = target + ".unverified.tmp" + ThreadLocalRandom.current().nextInt(1_000_000_000, Integer.MAX_VALUE);
    }

    /** The error from creating or writing the file, or an empty string. */
    String error() {
        return error;
    }

    private DurableFile ensureOpen() throws IOException {
        if (out != null) {
            return out;
        }
        try {
            out = DurableFile.open(Path.of(target), Path.of(name));
            return out;
        } catch (IOException cause) {
            error = "open " + name + ": " + FileErrors.reason(cause);
            throw new IOException(error, cause);
        }
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        OutputStream stream = ensureOpen().stream();
        try {
            stream.write(bytes, offset, length);
        } catch (IOException cause) {
            error = "write " + name + ": " + FileErrors.reason(cause);
            throw cause;
        }
    }

    /** Returns the name of the temporary file, creating it if nothing was written. */
    String finish() throws IOException {
        ensureOpen();
        return name;
    }

    /** Syncs the file and renames it to its target. */
    void commit() throws IOException {
        String prefix = "rename " + target + ".unverified " + target + ": ";
        if (target.isEmpty()) {
            throw new IOException(prefix + "no such file or directory");
        }
        Path file = Path.of(target);
        if (Files.isDirectory(file)) {
            throw new IOException(prefix + "file exists");
        }
        try {
            if (DurableFile.isSpecial(file)) {
                throw new IOException(prefix + "not a regular file");
            }
            ensureOpen().commit();
        } catch (FileSystemException cause) {
            throw new IOException(prefix + FileErrors.reason(cause), cause);
        }
    }

    @Override
    public void close() {
        try {
            if (out != null) {
                out.close();
            }

        } catch (IOException cause) {
            // The leftover file's name cannot be mistaken for a snapshot.
            error = String.valueOf(cause.getMessage());
        }
    }
}
