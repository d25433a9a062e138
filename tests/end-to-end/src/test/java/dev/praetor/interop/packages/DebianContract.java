package dev.praetor.interop.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Profile;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the Debian package and the archive with a bundled Java runtime on a fresh Debian system without Java. Runs only
 * in the {@code packages} profile, and is skipped without root or {@code mmdebstrap}. Each release has its own class,
 * so that releases can run in parallel.
 */
@Tag("slow")
abstract class DebianContract {

    private final String release;

    DebianContract(String release) {
        this.release = release;
    }

    @Test
    void packageAndArchiveAreSelfContained(@TempDir Path directory)
            throws IOException, InterruptedException, URISyntaxException {
        Profile.require("packages");
        HostSystem.require("/usr/bin/mmdebstrap");
        Path root = HostSystem.debian(directory, release);

        Files.copy(HostSystem.builtPackage("_amd64.deb"), root.resolve("package.deb"));
        assertThat(HostSystem.runInRoot(root, "life.sh", directory)).endsWith("the system is as it was\n");

        Files.copy(HostSystem.builtPackage("-linux-x64.tar.gz"), root.resolve("praetor.tar.gz"));
        assertThat(HostSystem.runInRoot(root, "archive.sh", directory)).endsWith("blue\n");
        // JUnit's cleanup would warn about every symbolic link.
        HostSystem.run(directory, "rm", "-rf", root.toString());
    }
}
