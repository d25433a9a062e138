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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the Debian package and the archive with a bundled Java runtime on a fresh Debian system without Java. Runs only
 * in the {@code packages} profile, and is skipped without root or {@code debootstrap}.
 */
@Tag("slow")
final class DebianTest {

    /** An upgrade creates the startup cache again, which is slow and the same on every release, so only one release runs it. */
    @ParameterizedTest
    @CsvSource({"bookworm, false", "trixie, true"})
    void packageAndArchiveNeedNothingElse(String release, boolean withUpgrade, @TempDir Path folder)
            throws IOException, InterruptedException, URISyntaxException {
        Profile.require("packages");
        Outside.require("/usr/sbin/debootstrap");
        Path root = Outside.debian(folder, release);

        Files.copy(Outside.made("_amd64.deb"), root.resolve("package.deb"));
        if (withUpgrade) {
            Files.createFile(root.resolve("with-upgrade"));
        }
        String printed = Outside.within(root, "life.sh", folder);
        assertThat(printed).endsWith("the system is as it was\n");
        if (withUpgrade) {
            assertThat(printed).containsPattern("kept all keys: [1-9]");
        }

        Files.copy(Outside.made("-linux-x64.tar.gz"), root.resolve("praetor.tar.gz"));
        assertThat(Outside.within(root, "archive.sh", folder)).endsWith("blue\n");
        // JUnit's cleanup would warn about every symbolic link.
        Outside.run(folder, "rm", "-rf", root.toString());
    }

    /**
     * Runs under an emulator. The other tests cannot, because the launcher and the package scripts start further
     * programs.
     */
    @Test
    void serverForArm64KeepsAKey(@TempDir Path folder) throws IOException, InterruptedException, URISyntaxException {
        Profile.require("packages");
        Outside.require("/usr/sbin/debootstrap");
        Outside.require("/usr/bin/qemu-aarch64-static");
        Path program = folder.resolve("program");
        Files.createDirectory(program);
        Outside.run(
                folder,
                "tar",
                "-C",
                program.toString(),
                "--strip-components=1",
                "-xzf",
                Outside.madeWithDebian("-linux-arm64.tar.gz").toString());
        Path root = Outside.debian(folder, "--arch=arm64", "--foreign", "trixie");
        assertThat(Outside.inside("arm64.sh", folder, root, program)).endsWith("blue");
        Outside.run(folder, "rm", "-rf", root.toString());
    }
}
