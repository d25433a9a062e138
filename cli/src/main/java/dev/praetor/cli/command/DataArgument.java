package dev.praetor.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.base.go.FileErrors;
import dev.praetor.base.text.TextDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Resolves an argument that is a literal value, {@code @file}, or {@code -} for standard input. */
public final class DataArgument {

    private DataArgument() {}

    /**
     * Returns the argument's data.
     *
     * @throws IOException with a user-facing message
     */
    public static byte[] read(String argument, InputStream in) throws IOException {
        if (argument.equals("-")) {
            try {
                return in.readAllBytes();
            } catch (IOException e) {
                throw new IOException("Failed to read stdin: " + e.getMessage(), e);
            }
        }
        if (argument.startsWith("@")) {
            return file(argument.substring(1));
        }
        return argument.getBytes(UTF_8);
    }

    /**
     * Returns the argument's data as a string. Files and standard input may have a byte-order mark or be UTF-16; see
     * {@link TextDecoder}.
     *
     * @throws IOException with a user-facing message
     */
    public static String text(String argument, InputStream in) throws IOException {
        byte[] data = read(argument, in);
        return new String(argument.equals("-") || argument.startsWith("@") ? TextDecoder.utf8(data) : data, UTF_8);
    }

    /**
     * Reads a text file, decoded as in {@link #text}.
     *
     * @throws IOException with a user-facing message that starts with the operation: {@code open f: no such file or
     *     directory}
     */
    public static String textOfFile(String name) throws IOException {
        return new String(TextDecoder.utf8(content(name)), UTF_8);
    }

    private static byte[] file(String name) throws IOException {
        try {
            return content(name);
        } catch (IOException e) {
            throw new IOException("Failed to read file: " + e.getMessage(), e);
        }
    }

    private static byte[] content(String name) throws IOException {
        if (name.isEmpty()) {
            throw new IOException("open : no such file or directory");
        }
        if (Files.isDirectory(Path.of(name))) {
            throw new IOException("read " + name + ": is a directory");
        }
        try {
            return Files.readAllBytes(Path.of(name));
        } catch (NoSuchFileException | AccessDeniedException e) {
            throw new IOException("open " + name + ": " + FileErrors.reason(e), e);
        }
    }
}
