package dev.praetor.gossip.serf;

import dev.praetor.base.file.DurableFile;
import dev.praetor.base.file.FileModes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/** The serf snapshot file. All methods block. Not thread-safe. */
final class RejoinFile {

    private final Path path;

    RejoinFile(Path path) {
        this.path = path;
    }

    /** Returns the contents, or an empty string if the file does not exist. */
    String read() throws IOException {
        if (!Files.exists(path)) {
            return "";
        }
        return new String(Files.readAllBytes(path), StandardCharsets.UTF_8);
    }

    /** Returns the size in bytes. */
    long size() throws IOException {
        return Files.exists(path) ? Files.size(path) : 0;
    }

    /**
     * Appends lines.
     *
     * @param sync whether to sync them to disk before returning
     */
    void append(String lines, boolean sync) throws IOException {
        try (FileChannel channel = openForAppend()) {
            write(channel, lines);
            if (sync) {
                channel.force(true);
            }
        }
    }

    /** Replaces the contents atomically. */
    void replace(String text) throws IOException {
        DurableFile.replace(path, text);
    }

    private FileChannel openForAppend() throws IOException {
        return FileChannel.open(
                path, Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND), FileModes.initial("rw-------"));
    }

    private static void write(FileChannel channel, String text) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }
}
