package dev.praetor.cli.command.snapshot;

import dev.praetor.base.go.FileErrors;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * A temporary file next to its target, named with an {@code .unverified} suffix. It is created on the first write and
 * is readable only by its owner. {@link #commit} renames it to the target; otherwise {@link #close} deletes it. Not
 * thread-safe.
 */
final class UnverifiedFile extends OutputStream {

    private final String target;
    private final String name;
    private @Nullable OutputStream out;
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

    private OutputStream ensureOpen() throws IOException {
        OutputStream stream = out;
        if (stream != null) {
            return stream;
        }
        FileAttribute<?> ownerOnly = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
        try {
            Files.createFile(Path.of(name), ownerOnly);
            stream = Files.newOutputStream(Path.of(name), StandardOpenOption.WRITE);
        } catch (NoSuchFileException missing) {
            error = "open " + name + ": no such file or directory";
            throw new IOException(error, missing);
        } catch (IOException cause) {
            error = "open " + name + ": " + FileErrors.reason(cause);
            throw new IOException(error, cause);
        }
        out = stream;
        return stream;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        OutputStream stream = ensureOpen();
        try {
            stream.write(bytes, offset, length);
        } catch (IOException cause) {
            error = "write " + name + ": " + FileErrors.reason(cause);
            throw cause;
        }
    }

    /** Writes a response body that was not streamed. */
    void writeBuffered(byte[] bytes) throws IOException {
        write(bytes, 0, bytes.length);
    }

    /** Finishes writing and returns the temporary file's name. */
    String finish() throws IOException {
        ensureOpen().close();
        return name;
    }

    /** Renames the file to its target. */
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
            Files.move(Path.of(name), file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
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
            Files.deleteIfExists(Path.of(name));
        } catch (IOException cause) {
            // The leftover file's name cannot be mistaken for a snapshot.
            error = String.valueOf(cause.getMessage());
        }
    }
}
