package dev.praetor.agent.http.page;

import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** Reads the files of the bundled web UI. Blocks. */
final class BuiltInFiles {

    private BuiltInFiles() {}

    /**
     * Returns all files in a class path directory, keyed by relative name.
     *
     * @param directory such as {@code dev/praetor/ui/}; located by its {@code index.html}
     * @throws IOException if the directory is missing or unreadable
     */
    static Map<String, byte[]> read(String directory) throws IOException {
        URL document = BuiltInFiles.class.getClassLoader().getResource(directory + "index.html");
        if (document == null) {
            throw new IOException("this build does not include the web UI");
        }
        return document.openConnection() instanceof JarURLConnection connection
                ? ofJar(connection, directory)
                : ofDirectory(document);
    }

    private static Map<String, byte[]> ofJar(JarURLConnection connection, String directory) throws IOException {
        // The JVM caches this jar for all readers, so it stays open.
        JarFile jar = connection.getJarFile();
        Map<String, byte[]> files = new HashMap<>();
        for (JarEntry entry : (Iterable<JarEntry>) jar.stream()::iterator) {
            if (entry.getName().startsWith(directory) && !entry.isDirectory()) {
                try (InputStream in = jar.getInputStream(entry)) {
                    files.put(entry.getName().substring(directory.length()), in.readAllBytes());
                }
            }
        }
        return files;
    }

    /** Reads from a plain directory, as when running from the source tree. */
    private static Map<String, byte[]> ofDirectory(URL document) throws IOException {
        Path root;
        try {
            URI uri = document.toURI();
            // Files.walk would find nothing in a directory that is a symbolic link.
            root = Path.of(uri).resolveSibling("").toRealPath();
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
        Map<String, byte[]> files = new HashMap<>();
        try (Stream<Path> found = Files.walk(root)) {
            List<Path> all = found.filter(Files::isRegularFile).toList();
            for (Path file : all) {
                files.put(root.relativize(file).toString(), Files.readAllBytes(file));
            }
        }
        return files;
    }
}
