package dev.praetor.interop.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the installed PostgreSQL server. */
public final class Postgres {

    private Postgres() {}

    /** Returns the newest version's program directory. Without one, the test fails in CI and is skipped elsewhere. */
    public static Path binDirectory() throws IOException {
        Path installed = Path.of("/usr/lib/postgresql");
        Optional<Path> found = Optional.empty();
        if (Files.isDirectory(installed)) {
            try (Stream<Path> releases = Files.list(installed)) {
                found = releases.map(release -> release.resolve("bin"))
                        .filter(directory -> Files.isExecutable(directory.resolve("initdb")))
                        .max(Path::compareTo);
            }
        }
        Prerequisites.requireInstalled(found.isPresent(), "the PostgreSQL server");
        return found.get();
    }
}
