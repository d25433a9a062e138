package dev.praetor.interop.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.JavaRuntime;
import dev.praetor.base.json.JsonTree;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Profile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A release contains only patched inputs, lists them, and contains nothing of the build machine. */
@Tag("slow")
@Tag("soak")
final class ReleaseInputsTest {

    @TempDir
    private Path directory;

    @Test
    void refusesARuntimeBelowTheMinimum() throws IOException {
        for (String version : List.of("25", "25.0.3", "25.0.5", "25-ea")) {
            ExternalProgram.Result refused = checkRuntime(version);
            assertThat(refused.status()).as(version).isEqualTo(1);
            assertThat(refused.output()).contains("build with JDK " + JavaRuntime.MINIMUM + " or later");
        }
        checkRuntime(JavaRuntime.MINIMUM.toString()).assertSuccess();
        checkRuntime("25.0.100").assertSuccess();
    }

    /** Training fails, because the image is empty. */
    @ParameterizedTest
    @CsvSource({"'', 0", "1, 1"})
    void onlyAReleaseRequiresTheStartupCache(String release, int status) throws IOException {
        for (String part : List.of("image/system", "image/program/usr/lib/praetor", "runtime")) {
            Files.createDirectories(directory.resolve(part));
        }
        Path script = Executable.root().resolve("packaging/packages/src/main/build/image-cache.sh");
        String architecture = System.getProperty("os.arch").replace("aarch64", "arm64");
        ExternalProgram.Result result = ExternalProgram.runToExit(
                Duration.ofMinutes(1),
                directory,
                Map.of("PRAETOR_RELEASE", release),
                List.of(script.toString(), "./image", architecture, "runtime"));
        assertThat(result.output()).contains("could not create the startup cache");
        assertThat(result.status()).isEqualTo(status);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-image-amd64", "-image-arm64", "-linux-arm64"})
    void takesAPatchedRuntimeFromDebian(String artifact) throws IOException {
        Profile.require("packages");
        Map<Object, String> versions = versions(HostSystem.builtOnDebian(artifact + ".cdx.json"));

        assertThat(Runtime.Version.parse(versions.get("openjdk"))).isGreaterThanOrEqualTo(JavaRuntime.MINIMUM);
        assertThat(versions).containsKey("netty-common");
        assertThat(versions.keySet().containsAll(List.of("libc6", "libssl3t64")))
                .isEqualTo(artifact.startsWith("-image"));
    }

    @Test
    void archiveListsItsRuntimeAndTrustsNoCa() throws IOException, GeneralSecurityException {
        Profile.require("packages");
        assertThat(versions(HostSystem.builtPackage("-linux-x64.cdx.json")))
                .containsEntry("openjdk", JavaRuntime.current().number());
        String archive = HostSystem.builtPackage("-linux-x64.tar.gz").toString();
        HostSystem.run(directory, "tar", "--transform=s|.*/||", "--wildcards", "-xzf", archive, "*/cacerts");
        KeyStore trusted = KeyStore.getInstance(directory.resolve("cacerts").toFile(), (char[]) null);
        assertThat(trusted.size()).isZero();
    }

    private ExternalProgram.Result checkRuntime(String version) throws IOException {
        Files.writeString(directory.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        Path script = Executable.root().resolve("packaging/packages/src/main/build/check-runtime.sh");
        return ExternalProgram.runToExit(Duration.ofMinutes(1), directory, Map.of(), List.of(script.toString(), "."));
    }

    private static Map<Object, String> versions(Path sbom) throws IOException {
        Map<Object, String> versions = new HashMap<>();
        Map<?, ?> document = (Map<?, ?>) JsonTree.parse(Files.readAllBytes(sbom));
        for (Object each : (List<?>) document.get("components")) {
            Map<?, ?> component = (Map<?, ?>) each;
            versions.put(component.get("name"), (String) component.get("version"));
        }
        return versions;
    }
}
