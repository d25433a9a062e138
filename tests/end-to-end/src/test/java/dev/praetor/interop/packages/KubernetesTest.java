package dev.praetor.interop.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.Prerequisites;
import dev.praetor.interop.agent.Profile;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the image in pods under {@code runc}, without a kubelet. The checks are in {@code packages/kubernetes}. */
@Tag("slow")
@Tag("soak")
final class KubernetesTest {

    @TempDir
    private Path directory;

    @BeforeEach
    void requireRunc() throws IOException, InterruptedException {
        Profile.require("packages");
        HostSystem.require("/usr/sbin/runc");
    }

    @Test
    void imageRunsTheHelmChartCommandsAndEnvoy() throws IOException, URISyntaxException {
        run("helm_commands.py", program("ENVOY_BINARY"));
    }

    @Test
    void manifestIsValidAndFormsASecureCluster() throws IOException, URISyntaxException {
        run("manifest.py", Executable.root(), program("KUBE_APISERVER_BINARY"));
    }

    private static Path program(String variable) {
        String path = System.getenv().getOrDefault(variable, "");
        Prerequisites.assume(!path.isEmpty(), variable + " is not set");
        return Path.of(path);
    }

    private void run(String script, Path... arguments) throws IOException, URISyntaxException {
        Stream<Path> common = Stream.of(HostSystem.builtOnDebian("-image-amd64.tar"), directory, Path.of(script));
        String output = HostSystem.runInNamespaces(
                "kubernetes/run.sh",
                directory,
                Stream.concat(common, Stream.of(arguments)).toArray(Path[]::new));
        // JUnit's cleanup would warn about every symbolic link.
        HostSystem.run(directory, "rm", "-rf", "root", "pods");
        HostSystem.require(
                !output.contains("this machine does not let runc run a container"),
                "a machine that allows containers: " + output);
        assertThat(output).endsWith("all checks passed\n");
    }
}
