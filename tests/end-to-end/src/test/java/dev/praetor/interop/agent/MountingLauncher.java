package dev.praetor.interop.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A script that starts the binary with mounts of its own, as in a container. */
public final class MountingLauncher {

    private MountingLauncher() {}

    /**
     * Writes the script and returns its path. Skips the test if the machine does not allow the mounts.
     *
     * @param mount a shell command without single quotes
     */
    public static Path write(Path directory, String mount, String javaOptions) throws IOException {
        ExternalProgram.require("unshare");
        List<String> probe = List.of("unshare", "-rm", "sh", "-c", mount);
        Prerequisites.assume(
                ExternalProgram.runToExit(Duration.ofMinutes(1), directory, Map.of(), probe)
                                .status()
                        == 0,
                "needs a machine that allows containers");
        Path launcher =
                Files.writeString(directory.resolve("launch"), """
                    #!/bin/sh
                    export PRAETOR_JAVA_OPTIONS="$PRAETOR_JAVA_OPTIONS %s"
                    exec unshare -rm sh -c '%s && exec "$@"' sh %s "$@"
                    """.formatted(javaOptions, mount, Executable.path()));
        return Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
    }
}
