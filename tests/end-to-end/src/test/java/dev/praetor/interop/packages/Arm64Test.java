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
 * Runs a server from the arm64 archive under an emulator. The other package tests cannot run there, because the
 * launcher and the package scripts start child processes.
 */
@Tag("slow")
@Tag("soak")
final class Arm64Test {

    @Test
    void imageHasTheLibrariesAndLicensesOfItsPrograms(@TempDir Path directory)
            throws IOException, InterruptedException, URISyntaxException {
        Profile.require("packages");
        HostSystem.require("/usr/bin/qemu-aarch64-static");
        assertThat(HostSystem.runInNamespaces(
                        "image-arm64.sh", directory, HostSystem.builtOnDebian("-image-arm64.tar"), directory))
                .containsPattern("curl .*aarch64.* OpenSSL/")
                .contains("/usr/share/doc/curl/copyright");
        HostSystem.run(directory, "rm", "-rf", "root");
    }

    @Test
    void serverStoresAKey(@TempDir Path directory) throws IOException, InterruptedException, URISyntaxException {
        Profile.require("packages");
        HostSystem.require("/usr/bin/qemu-aarch64-static");
        Path program = directory.resolve("program");
        Files.createDirectory(program);
        HostSystem.run(
                directory,
                "tar",
                "-C",
                program.toString(),
                "--strip-components=1",
                "-xzf",
                HostSystem.builtOnDebian("-linux-arm64.tar.gz").toString());
        Path root = HostSystem.debianFiles(directory, "arm64", "libc6", "libstdc++6", "libgcc-s1", "zlib1g");
        assertThat(HostSystem.runInNamespaces("arm64.sh", directory, root, program))
                .endsWith("blue");
        HostSystem.run(directory, "rm", "-rf", root.toString());
    }
}
