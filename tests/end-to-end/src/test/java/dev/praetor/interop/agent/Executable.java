package dev.praetor.interop.agent;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Locates the executable under test: {@code -Dpraetor.executable}, or the launcher at the root of the checkout. */
public final class Executable {

    private Executable() {}

    public static String path() {
        String configured = System.getProperty("praetor.executable");
        return configured == null ? root().resolve("praetor").toString() : configured;
    }

    /** Returns a command that runs the executable in a new UTS namespace with the given host name. Needs root. */
    static List<String> onHost(String hostName) {
        return List.of("unshare", "--uts", "sh", "-c", "hostname \"$0\" && exec \"$@\"", hostName, path());
    }

    /**
     * Returns the root of the checkout: the nearest directory at or above the working directory that has the launcher.
     */
    public static Path root() {
        Path directory = Path.of("").toAbsolutePath();
        while (!Files.isExecutable(directory.resolve("praetor"))) {
            directory = directory.getParent();
            if (directory == null) {
                throw new IllegalStateException(
                        "no launcher at or above " + Path.of("").toAbsolutePath());
            }
        }
        return directory;
    }
}
