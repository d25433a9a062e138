package dev.praetor.base.tls;

import dev.praetor.base.go.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads files, with Go's error messages. Stateless. */
final class PemFiles {

    private PemFiles() {}

    static byte[] read(String file) throws TlsException {
        Path path = Path.of(file);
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
