package dev.praetor.cli.command.login;

import dev.praetor.base.go.FileErrors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.UUID;

/**
 * The file that receives the token. It is readable only by its owner at all times and is replaced atomically. Special
 * files such as {@code /dev/stdout} and named pipes are written directly. The sink is opened before logging in, so that
 * no token is created if it cannot be stored. Not thread-safe.
 */
final class TokenSink implements AutoCloseable {

    private static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private final Path file;
    private final Path writePath;
    private final FileChannel out;

    private TokenSink(Path file, Path writePath, FileChannel out) {
        this.file = file;
        this.writePath = writePath;
        this.out = out;
    }

    /**
     * Opens the sink, creating parent directories as needed.
     *
     * @throws IOException with a user-facing message
     */
    static TokenSink open(String name) throws IOException {
        Path file = Path.of(name);
        if (Files.isDirectory(file)) {
            throw new IOException("open " + name + ": is a directory");
        }
        try {
            if (isDevice(file)) {
                return new TokenSink(file, file, FileChannel.open(file, StandardOpenOption.WRITE));
            }
            if (file.getParent() != null) {
                Files.createDirectories(file.getParent());
            }
            Path temporary = file.resolveSibling(file.getFileName() + "-" + UUID.randomUUID() + ".tmp");
            Set<StandardOpenOption> options = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            return new TokenSink(file, temporary, FileChannel.open(temporary, options, OWNER_ONLY));
        } catch (IOException e) {
            throw new IOException("open " + name + ": " + FileErrors.reason(e), e);
        }
    }

    /**
     * Whether the path is a special file, or a link such as {@code /dev/stdout} to one of this process's file
     * descriptors.
     */
    private static boolean isDevice(Path file) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            return true;
        }
        Path directory = file.toAbsolutePath().getParent();
        return (Files.isSymbolicLink(file) && Files.readSymbolicLink(file).startsWith("/proc"))
                || (directory != null
                        && Files.exists(directory)
                        && directory.toRealPath().startsWith("/proc"));
    }

    /**
     * Writes the token and moves the file into place.
     *
     * @throws IOException with a user-facing message
     */
    void commit(String token) throws IOException {
        try {
            ByteBuffer bytes = ByteBuffer.wrap(token.getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                out.write(bytes);
            }
            if (!writePath.equals(file)) {
                out.force(true);
                Files.move(writePath, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (IOException e) {
            throw new IOException("write " + file + ": " + FileErrors.reason(e), e);
        }
    }

    /** Deletes the temporary file unless {@link #commit} has moved it into place. */
    @Override
    public void close() throws IOException {
        out.close();
        if (!writePath.equals(file)) {
            Files.deleteIfExists(writePath);
        }
    }
}
