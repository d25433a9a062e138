package dev.praetor.interop.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.Profile;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the container image, unpacked the way a container engine would. {@code VirtualMachineTest} runs it under real
 * engines. Runs only in the {@code packages} profile, and is skipped without root.
 */
@Tag("slow")
@Tag("soak")
final class ImageTest {

    @Test
    void serverPersistsAKeyInItsVolume(@TempDir Path directory)
            throws IOException, InterruptedException, URISyntaxException {
        Profile.require("packages");
        HostSystem.require("/usr/bin/unshare");
        // Runs in temporary mount, network and PID namespaces.
        String output = HostSystem.runInNamespaces(
                "image.sh",
                directory,
                HostSystem.builtOnDebian("-image-amd64.tar"),
                directory,
                Executable.root().resolve("examples/containers/kubernetes.yaml"));
        assertThat(output)
                .contains("the digests are right\n")
                .contains("the data belongs to user 100:1000\n")
                .containsPattern("first +127\\.0\\.0\\.1:8301 +alive +server")
                .contains("a server with a leader is ready\n")
                .contains("a server without a leader is not ready\n")
                .contains("under a missing locale the value is gr\u00fc\u00dfe\n")
                .contains("after a restart the key is blue\n")
                .contains("in a development agent the key is green\n")
                .contains("a development agent has source: shared objects file\n")
                .contains("a shell runs as user 0\n")
                .contains("The interface 'eth7' has no IPv4 address")
                .contains(" dev.praetor.cli.Main source: shared objects file\n")
                .endsWith("an older processor runs it, or there is no emulator\n");
        // JUnit's cleanup would warn about every symbolic link.
        HostSystem.run(directory, "rm", "-rf", directory.resolve("root").toString());
    }
}
