package dev.praetor.testing.host;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Loads the server's classes in isolation from the application's. The jar is neither signed nor sealed, and skipping
 * those checks saves a tenth of a second over two thousand classes.
 */
final class ServerClassLoader extends URLClassLoader {

    static {
        registerAsParallelCapable();
    }

    private final ZipFile jar;

    /** Opens the jar, which stays open until the JVM exits. */
    ServerClassLoader(Path file) throws IOException {
        super("praetor", new URL[] {file.toUri().toURL()}, ClassLoader.getPlatformClassLoader());
        jar = new ZipFile(file.toFile());
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        ZipEntry entry = jar.getEntry(name.replace('.', '/').concat(".class"));
        if (entry == null) {
            throw new ClassNotFoundException(name);
        }
        try (InputStream in = jar.getInputStream(entry)) {
            byte[] bytes = in.readNBytes(Math.toIntExact(entry.getSize()));
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException unreadable) {
            throw new ClassNotFoundException(name, unreadable);
        }
    }
}
