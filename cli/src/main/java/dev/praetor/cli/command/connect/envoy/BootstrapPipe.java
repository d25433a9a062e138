package dev.praetor.cli.command.connect.envoy;

import dev.praetor.base.process.Programs;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;

/** A named pipe that gives a bootstrap to its first reader, so that the ACL token never reaches the disk. */
final class BootstrapPipe implements AutoCloseable {
    private static final Duration WRITER_GRACE = Duration.ofSeconds(1);

    private final Path path;
    private final Thread writer;

    private BootstrapPipe(Path path, Thread writer) {
        this.path = path;
        this.writer = writer;
    }

    static BootstrapPipe create(Terminal terminal, String bootstrap) throws IOException {
        String directory = terminal.variable("TMPDIR");
        String name = "envoy-" + HexFormat.of().toHexDigits(new SecureRandom().nextLong()) + "-bootstrap.json";
        Path path = Path.of(directory.isEmpty() ? "/tmp" : directory, name).toAbsolutePath();
        Programs.output(List.of("mkfifo", "-m", "600", path.toString()));
        Thread writer = Thread.ofPlatform().name("envoy-bootstrap").daemon().start(() -> {
            try {
                send(path, bootstrap.getBytes(StandardCharsets.UTF_8));
            } catch (IOException ignored) {
                // Envoy exited without reading its bootstrap, and reports why.
            }
        });
        return new BootstrapPipe(path, writer);
    }

    /** Waits for a reader, removes the pipe and writes to it. */
    static void send(Path pipe, byte[] bootstrap) throws IOException {
        if (!Files.readAttributes(pipe, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                .isOther()) {
            throw new IOException("not a named pipe");
        }
        try (OutputStream out = Files.newOutputStream(pipe, StandardOpenOption.WRITE)) {
            Files.deleteIfExists(pipe);
            out.write(bootstrap);
        }
    }

    Path path() {
        return path;
    }

    /** Removes the pipe if nobody has read it. Opening it releases the writer, which is waiting for a reader. */
    @Override
    public void close() throws IOException {
        if (Files.exists(path)) {
            try (RandomAccessFile _ = new RandomAccessFile(path.toFile(), "rw")) {
                Files.deleteIfExists(path);
            }
        }
        try {
            writer.join(WRITER_GRACE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
