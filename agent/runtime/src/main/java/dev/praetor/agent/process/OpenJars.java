package dev.praetor.agent.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.util.Collections;

/**
 * Keeps resources readable after an upgrade has replaced the jars of a running agent.
 *
 * <p>The class loader keeps its jars open, but resources are read through URLs, which open a jar by its path on first
 * use and then cache it. Filling that cache at startup is cheap, because both share the open file.
 */
final class OpenJars {

    private OpenJars() {}

    static void keep() {
        try {
            for (URL manifest : Collections.list(ClassLoader.getSystemResources("META-INF/MANIFEST.MF"))) {
                if (manifest.openConnection() instanceof JarURLConnection jar) {
                    jar.connect();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
