package dev.praetor.interop.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Prerequisites;
import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The packages need no newer glibc than {@code docs/start/install.md} states. */
@Tag("slow")
@Tag("soak")
final class GlibcTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"-linux-x64.tar.gz", "_amd64.deb", ".x86_64.rpm", "-linux-arm64.tar.gz"})
    void builtPackagePassesTheReleaseCheck(String suffix) throws IOException {
        Profile.require("packages");
        check(HostSystem.builtOnDebian(suffix)).assertSuccess();
    }

    @ParameterizedTest
    @CsvSource({
        "Eclipse Adoptium, 2.17, 2.2.5,       ''",
        "Eclipse Adoptium, 2.34, 2.2.5,       runtime/java in praetor.tar.gz needs glibc 2.34",
        "Eclipse Adoptium, 2.17, 2.18,        library.jar!/native in praetor.tar.gz needs glibc 2.18",
        "Eclipse Adoptium, 2.17, ABI_DT_RELR, library.jar!/native in praetor.tar.gz needs glibc 2.36",
        "Debian,           2.38, 2.18,        ''",
        "Debian,           2.39, 2.18,        runtime/java in praetor.tar.gz needs glibc 2.39"
    })
    void releaseCheckNamesTheFileThatNeedsMoreThanTheManualStates(
            String vendor, String runtimeNeeds, String jarNeeds, String error) throws IOException {
        Path runtime = Files.createDirectory(directory.resolve("runtime"));
        Files.writeString(runtime.resolve("release"), "IMPLEMENTOR=\"" + vendor + "\"\n");
        Files.writeString(runtime.resolve("notes"), "Only ELF files count, so GLIBC_2.99 does not.");
        Files.write(runtime.resolve("java"), elf(runtimeNeeds));
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(directory.resolve("library.jar")))) {
            jar.putNextEntry(new ZipEntry("native"));
            jar.write(elf(jarNeeds));
        }
        HostSystem.run(directory, "tar", "-czf", "praetor.tar.gz", "runtime", "library.jar");

        ExternalProgram.Result result = check(Path.of("praetor.tar.gz"));

        assertThat(result.status()).as(result.output()).isEqualTo(error.isEmpty() ? 0 : 1);
        assertThat(result.output()).contains(error);
    }

    /** Only the JVM runs on the old glibc. The launcher and the kernel are the machine's. */
    @Test
    void serverRunsOnTheOldestGlibc() throws IOException {
        Profile.require("packages");
        String variable = System.getenv().getOrDefault("OLD_GLIBC_LOADER", "");
        Prerequisites.assume(!variable.isEmpty(), "OLD_GLIBC_LOADER is not set");
        Path loader = Path.of(variable).toRealPath();
        Path prefix = loader.resolve("../../../..").normalize();
        Path home = Files.createDirectory(directory.resolve("praetor"));
        String archive = HostSystem.builtPackage("-linux-x64.tar.gz").toString();
        HostSystem.run(home, "tar", "--strip-components=1", "-xzf", archive);
        // Java finds its runtime through the path of the running program, which is the loader.
        Path bin = home.resolve("runtime/bin");
        Files.copy(loader, bin.resolve("loader"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.copy(bin.resolve("java"), bin.resolve("original"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(bin.resolve("java"), """
            #!/bin/sh
            exec '%1$s/loader' --library-path '%2$s:%3$s/lib' '%1$s/original' "$@"
            """.formatted(bin, loader.getParent(), prefix));

        List<String> flags = List.of("-server", "-bootstrap", "-data-dir=" + directory.resolve("data"));
        try (TestAgent server = TestAgent.start(home.resolve("praetor").toString(), directory, flags)) {
            server.put("/v1/kv/color", "blue");

            assertThat(server.get("/v1/kv/color?raw").body()).isEqualTo("blue");
            assertThat(Files.readAllLines(Path.of("/proc/" + server.process().pid() + "/maps")))
                    .filteredOn(line -> line.matches(".*/[^/]+\\.so[.\\d]*"))
                    .allMatch(line -> line.contains(prefix.toString()) || line.contains(home.toString()))
                    .anyMatch(line -> line.endsWith("/libc-2.17.so"))
                    .anyMatch(line -> line.contains("librocksdbjni"))
                    .anyMatch(line -> line.contains("epoll"));
        }
    }

    private static byte[] elf(String glibc) {
        return ("\177ELF\0GLIBC_2.3\0GLIBC_" + glibc + "\0").getBytes(StandardCharsets.US_ASCII);
    }

    private ExternalProgram.Result check(Path file) {
        ExternalProgram.require("unzip");
        Path script = Executable.root().resolve("packaging/release/check-glibc");
        return ExternalProgram.runToExit(
                Duration.ofMinutes(5), directory, Map.of(), List.of(script.toString(), file.toString()));
    }
}
