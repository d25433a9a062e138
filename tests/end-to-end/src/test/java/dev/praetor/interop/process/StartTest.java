package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the different ways to start the binary. */
@Tag("slow")
@Tag("soak")
final class StartTest {

    private static final String CACHED_TLS_CLASS = "dev.praetor.base.tls.ServerTrust source: shared objects file";

    @TempDir
    private Path directory;

    @Test
    void twoAgentsStartAtOnce() {
        try (TestAgent one = TestAgent.launch(Executable.path(), directory, List.of("-dev"));
                TestAgent other = TestAgent.launch(Executable.path(), directory, List.of("-dev"))) {
            one.awaitLeader();
            other.awaitLeader();
            one.put("/v1/kv/only-here", "x");
            assertThat(other.get("/v1/kv/only-here").statusCode()).isEqualTo(404);
        }
    }

    @Test
    void symlinkNamedConsulStartsAnAgentWithThatProcessName() throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("consul"), Path.of(Executable.path()));
        try (TestAgent agent = TestAgent.start(link.toString(), directory, List.of("-dev"))) {
            assertThat(agent.get("/v1/agent/self").body()).contains("\"interop\"");
            assertThat(Path.of("/proc/" + agent.process().pid() + "/comm")).hasContent("consul");
        }
    }

    @Test
    void linkToALinkRunsACommand() throws IOException, InterruptedException {
        Path first = Files.createSymbolicLink(directory.resolve("first"), Path.of(Executable.path()));
        Files.createDirectory(directory.resolve("bin"));
        Files.createSymbolicLink(directory.resolve("bin/consul"), Path.of("../first"));
        assertThat(first).isSymbolicLink();
        assertThat(run(directory, "bin/consul", "version")).startsWith("Consul v");
    }

    /**
     * {@code ssh} can forward a locale that is not installed, in which case the JVM would decode file names as ASCII.
     */
    @Test
    void decodesUtf8UnderAMissingLocale() throws IOException, InterruptedException {
        String command = "LC_ALL=xx_XX.UTF-8 \"$0\" snapshot inspect \"$(printf 'n\\303\\266')\" || true";
        assertThat(run(directory, "sh", "-c", command, Executable.path())).contains("open n\u00f6: no such file");
    }

    @Test
    void unpackedArchiveIsSelfContained() throws IOException, InterruptedException {
        // Unpack over an older release, whose cache holds classes that no longer exist.
        Files.createDirectory(directory.resolve("cache"));
        Files.writeString(directory.resolve("cache/jdk"), "JAVA_VERSION=\"25\"");
        Files.writeString(directory.resolve("cache/command.aot"), "classes of an older release");
        run(directory, "tar", "xzf", archive(), "--strip-components=1");
        assertThat(directory.resolve("cache/jdk")).isEmptyFile();
        assertThat(directory.resolve("LICENSE")).exists();
        assertThat(directory.resolve("THIRD-PARTY.md")).content().contains("pkg:npm/preact@");
        assertThat(directory.resolve("sbom.cdx.json")).content().contains("pkg:maven/io.netty/netty-common@");
        assertThat(directory.resolve("licenses/preact/LICENSE")).isNotEmptyFile();
        assertThat(run(directory, "./praetor", "version")).startsWith("Consul v");
        assertThat(traceCommand()).contains(CACHED_TLS_CLASS);

        // Like a copy that does not preserve timestamps, this makes the included cache unusable.
        run(directory, "sh", "-c", "touch lib/*.jar");
        assertThat(traceCommand()).doesNotContain(CACHED_TLS_CLASS);
        run(directory, "./praetor", "--make-cache", "commands");
        assertThat(traceCommand()).contains(CACHED_TLS_CLASS);
    }

    @Test
    void javaExampleRunsByItsDocumentedCommand() throws IOException, InterruptedException {
        run(directory, "tar", "xzf", archive(), "--strip-components=1", "--wildcards", "*/examples/*");
        Path examples = directory.resolve("examples");
        String command = Files.readAllLines(examples.resolve("README.md")).stream()
                .filter(line -> line.startsWith("$ java "))
                .findFirst()
                .orElseThrow()
                .replace("$ ", "'" + System.getProperty("java.home") + "'/bin/");

        try (TestAgent agent = TestAgent.dev(directory)) {
            assertThat(run(examples, "env", "CONSUL_HTTP_ADDR=" + agent.url(), "sh", "-c", command))
                    .contains(" nodes, leader ");
        }
    }

    @Test
    void archivesCacheDoesNotRevealTheBuildDirectory() throws IOException, InterruptedException {
        assumeTrue(
                run(directory, "sh", "-c", "unshare -rm mount --bind . /mnt || echo failed")
                        .isEmpty(),
                "needs mount namespaces");
        run(directory, "tar", "xzf", archive(), "--strip-components=1", "--wildcards", "*/cache/command-*.aot");
        Path cache =
                directory.resolve(run(directory, "sh", "-c", "echo cache/*.aot").strip());
        String content = Files.readString(cache, StandardCharsets.ISO_8859_1);

        assertThat(Stream.of("/mnt/lib/praetor-cli", "packaging/distribution/target")
                        .filter(content::contains))
                .containsExactly("/mnt/lib/praetor-cli");
    }

    private static String archive() throws IOException {
        try (Stream<Path> files = Files.list(Executable.root().resolve("packaging/distribution/target"))) {
            return files.map(Path::toString)
                    .filter(file -> file.endsWith(".tar.gz"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "debian, 12, 'apt update && apt install extrepo && extrepo enable zulu-openjdk && apt update && apt"
                + " install zulu25-jdk-headless'",
        "debian, 13, apt update && apt install openjdk-25-jdk-headless",
        "ubuntu, 24.04, apt update && apt install openjdk-25-jdk-headless",
        "alpine, 3.23, apk add openjdk25-jdk",
        "macos, 26, brew install openjdk@25"
    })
    void missingJdkErrorShowsTheInstallCommand(String system, String version, String command)
            throws IOException, InterruptedException {
        Path release = directory.resolve("os-release");
        Path library = directory.resolve("Library");
        if (system.equals("macos")) {
            Files.createDirectory(library);
        } else {
            Files.writeString(release, "ID=" + system + "\nVERSION_ID=\"" + version + "\"\n");
        }
        Path copy = Files.copy(Path.of(Executable.path()), directory.resolve("praetor"));
        String script = Files.readString(copy)
                .replaceAll("/usr/lib/jvm/|/opt/|/usr/java/|/Library/", "/nowhere/")
                .replace("/System/Library", library.toString())
                .replace("/etc/os-release", release.toString());
        Files.writeString(copy, script);
        Files.copy(
                Executable.root().resolve("tools/source-tree.sh"),
                Files.createDirectory(directory.resolve("tools")).resolve("source-tree.sh"));
        Process process = new ProcessBuilder("env", "-i", "PATH=/nowhere", "/bin/sh", copy.toString(), "version")
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isEqualTo(1);
        assertThat(output).contains("no JDK 25").endsWith("praetor:   " + command + "\n");
    }

    @ParameterizedTest
    @CsvSource({"'', true", "3.8.7, true", "3.9.9, true", "3.10.0, false", "4.0.0, false"})
    void launcherRejectsAMissingOrOldMavenBeforeItBuilds(String version, boolean rejected)
            throws IOException, InterruptedException {
        Path copy = Files.copy(Executable.root().resolve("praetor"), directory.resolve("praetor"));
        Files.copy(
                Executable.root().resolve("tools/source-tree.sh"),
                Files.createDirectory(directory.resolve("tools")).resolve("source-tree.sh"));
        if (!version.isEmpty()) {
            Path maven = Files.writeString(directory.resolve("mvn"), "#!/bin/sh\necho Apache Maven " + version + "\n");
            assertThat(maven.toFile().setExecutable(true)).isTrue();
        }
        String path = "PATH=" + directory + (version.isEmpty() ? "" : ":/usr/bin:/bin");
        String jdk = "JAVA_HOME=" + System.getProperty("java.home");
        Process process = new ProcessBuilder("env", "-i", path, jdk, "/bin/sh", copy.toString(), "version")
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isEqualTo(1);
        assertThat(output).contains(rejected ? "requires Maven 3.10 or newer" : "building for the first time");
    }

    /** Returns the classes that a command of the unpacked archive loads. */
    private String traceCommand() throws IOException, InterruptedException {
        String options = "PRAETOR_JAVA_OPTIONS=-Xlog:class+load ";
        // The command sets up TLS and resolves the name before it finds the port closed.
        String command = "./praetor kv get -http-addr https://localhost:1 key || true";
        return run(directory, "sh", "-c", options + command);
    }

    private static String run(Path directory, String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
