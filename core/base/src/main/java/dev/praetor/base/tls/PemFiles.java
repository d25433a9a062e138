package dev.praetor.base.tls;

import dev.praetor.base.go.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** Reads files, with Go's error messages. Stateless. */
final class PemFiles {

    private PemFiles() {}

    static byte[] read(String file) throws TlsException {
        return read(path(file), file);
    }

    /** Parses a file name, which fails if the locale's encoding lacks one of its characters. */
    static Path path(String file) throws TlsException {
        try {
            return Path.of(file);
        } catch (InvalidPathException e) {
            throw new TlsException("open " + file + ": " + e.getReason(), e);
        }
    }

    /**
     * Reads a file that errors call {@code file}. A path from a directory listing must stay a path: its name may be
     * invalid in the locale's encoding, and its string then names no file.
     */
    static byte[] read(Path path, String file) throws TlsException {
        if (Files.isDirectory(path)) {
            throw new TlsException("read " + file + ": is a directory");
        }
        try {
            return Files.readAllBytes(path);
        } catch (IOException e) {
            throw new TlsException("open " + file + ": " + FileErrors.reason(e), e);
        }
    }
}
