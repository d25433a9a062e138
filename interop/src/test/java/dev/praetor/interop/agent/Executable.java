package dev.praetor.interop.agent;

import java.nio.file.Files;
import java.nio.file.Path;

/** Locates the executable under test: {@code -Dpraetor.executable}, or the launcher at the root of the checkout. */
public final class Executable {

    private Executable() {}

    public static String path() {
        String named = System.getProperty("praetor.executable");
        return named == null ? root().resolve("praetor").toString() : named;
    }

    /**
     * Returns the root of the checkout: the nearest directory at or above the working directory that has the launcher.
     */
    public static Path root() {
        Path here = Path.of("").toAbsolutePath();
        while (!Files.isExecutable(here.resolve("praetor"))) {
            here = here.getParent();
            if (here == null) {
                throw new IllegalStateException(
                        "no launcher at or above " + Path.of("").toAbsolutePath());
            }
        }
        return here;
    }
}
