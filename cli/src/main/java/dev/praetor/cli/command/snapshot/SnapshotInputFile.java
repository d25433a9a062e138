package dev.praetor.cli.command.snapshot;

import dev.praetor.base.go.FileErrors;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.state.snapshot.archive.ArchiveInput;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Opens snapshot files, reporting errors with Go's wording. */
final class SnapshotInputFile {

    private SnapshotInputFile() {}

    /** Returns whether a FILE argument has a length and can be read twice, unlike a pipe. */
    static boolean isRegular(String name) {
        return !name.equals(FileArgument.STANDARD_STREAM) && Files.isRegularFile(Path.of(name));
    }

    /**
     * Opens a FILE argument, where {@code -} is standard input.
     *
     * @param command the subcommand to suggest for an encrypted file
     */
    static InputStream openArgument(String name, String command, Terminal terminal) throws IOException {
        boolean piped = name.equals(FileArgument.STANDARD_STREAM);
        InputStream source = piped ? terminal.in() : open(name);
        if (source instanceof Directory) {
            return source;
        }
        ArchiveInput input = new ArchiveInput(source);
        try {
            if (piped && input.isEmpty()) {
                throw new IOException("standard input is empty");
            }
            if (input.isEncrypted()) {
                // The options are not repeated, because they may include a token.
                throw new IOException((piped ? "standard input" : name)
                        + " is encrypted. Decrypt it with your private key, and keep any options before the final -:"
                        + "\n  age -d -i KEY " + (name.matches("[\\w./][\\w./-]*") ? name : "FILE")
                        + " | praetor snapshot " + command + " -");
            }
            return input;
        } catch (IOException unusable) {
            input.close();
            throw unusable;
        }
    }

    /**
     * Opens a snapshot file for reading.
     *
     * @throws IOException with the message {@code open <file>: <reason>}
     */
    static InputStream open(String name) throws IOException {
        if (name.isEmpty()) {
            throw new IOException("open : no such file or directory");
        }
        Path file = Path.of(name);
        if (Files.isDirectory(file)) {
            return new Directory(name);
        }
        try {
            return new BufferedInputStream(Files.newInputStream(file), 1 << 16);
        } catch (IOException cause) {
            throw new IOException("open " + name + ": " + FileErrors.reason(cause), cause);
        }
    }

    /** As in Go, opening a directory succeeds and reading it fails. */
    private static final class Directory extends FilterInputStream {

        private final String name;

        Directory(String name) {
            super(InputStream.nullInputStream());
            this.name = name;
        }

        @Override
        public int read() throws IOException {
            throw new IOException("read " + name + ": is a directory");
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            return read();
        }
    }
}
