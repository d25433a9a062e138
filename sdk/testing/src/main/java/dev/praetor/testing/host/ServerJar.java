package dev.praetor.testing.host;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * The jar that the servers run from. It is embedded in this library's jar and is extracted to the temporary directory
 * until the JVM exits.
 */
final class ServerJar {

    private static final String RESOURCE = "/META-INF/praetor/server.jar";

    private static final Path FILE = unpack();

    private ServerJar() {}

    static Path file() {
        return FILE;
    }

    private static Path unpack() {
        try (InputStream bytes = ServerJar.class.getResourceAsStream(RESOURCE)) {
            if (bytes == null) {
                throw new IOException(RESOURCE + " is missing from praetor-testing");
            }
            Path file = Files.createTempFile("praetor-testing-", ".jar");
            file.toFile().deleteOnExit();
            Files.copy(bytes, file, StandardCopyOption.REPLACE_EXISTING);
            return file;
        } catch (IOException cause) {
            throw new UncheckedIOException("cannot extract the server to the temporary directory", cause);
        }
    }
}
