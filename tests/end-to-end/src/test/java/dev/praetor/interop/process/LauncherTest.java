package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher's JVM options, locale handling and cache creation. */
final class LauncherTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** Passes a non-ASCII file name, which the command repeats in its error message. */
    private static final String INSPECT = " \"$0\" snapshot inspect \"$(printf 'n\\303\\266')\"";

    /**
     * A stand-in for {@code java} that creates the requested cache. The load generator waits for its agent to do so.
     */
    private static final String WRITE_CACHE = """
        for option; do
            case $option in -XX:AOTCacheOutput=*) : >"${option#*=}" ;; esac
        done
        case $* in *'.Training dev '*) until [ -f home/cache.new/dev.aot ]; do sleep 0.1; done ;; esac
        """;

    @TempDir
    private Path directory;

    private Path home;
    private String launcher;

    /** Lays out an unpacked archive. Each test supplies a script in place of its {@code java}. */
    @BeforeEach
    void unpack() throws IOException {
        home = Files.createDirectory(directory.resolve("home"));
        Files.createDirectory(home.resolve("lib"));
        Files.createDirectories(home.resolve("runtime/bin"));
        Files.writeString(home.resolve("runtime/release"), "JAVA_VERSION=\"25\"\n");
        Files.writeString(home.resolve("lib/classpath"), "lib/praetor.jar\n");
        LauncherFiles.install(home, text -> text);
        launcher = home.resolve("praetor").toString();
    }

    /** JDK 25.0.3 corrupts copied arrays with compact object headers (JDK-8380060). */
    @ParameterizedTest
    @ValueSource(strings = {"version", "agent -server", "agent -dev", "agent"})
    void doesNotEnableCompactObjectHeaders(String arguments) throws IOException {
        stubJava(LauncherFiles.PRINT_ARGUMENTS);
        Files.createDirectory(home.resolve("cache"));
        Files.copy(home.resolve("runtime/release"), home.resolve("cache/jdk"));
        assertThat(shell("\"$0\" " + arguments, launcher).assertSuccess())
                .contains("dev.praetor.cli.Main " + arguments)
                .doesNotContain("+UseCompactObjectHeaders");
    }

    @ParameterizedTest
    @CsvSource({
        "-XX:Tier3DelayOn=5, true",
        "-XX:CompileThresholdScaling=1, true",
        "-Xmx2g, true",
        "-XX:+UseG1GC, true",
        "-XX:+UseZGC, false",
        "-XX:-UseCompressedOops, false"
    })
    void usesTheCacheOnlyWithCompatibleOptions(String option, boolean compatible) throws IOException {
        stubJava(LauncherFiles.PRINT_ARGUMENTS);
        Files.createDirectory(home.resolve("cache"));
        Files.writeString(home.resolve("cache/command.aot"), "classes");
        Files.copy(home.resolve("runtime/release"), home.resolve("cache/jdk"));
        String arguments = shell("PRAETOR_JAVA_OPTIONS=" + option + " \"$0\" version", launcher)
                .assertSuccess();
        assertThat(arguments).contains(option);
        assertThat(arguments.contains("-XX:AOTCache=")).as(arguments).isEqualTo(compatible);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"LANG=xx_XX.UTF-8", "LANG=C.UTF-8 LC_TIME=xx_XX.UTF-8", "LANG=xx_XX.UTF-8 LC_CTYPE=C.UTF-8"})
    void decodesUtf8WhenALocaleIsNotInstalled(String variables) {
        assertThat(shell("LC_ALL= " + variables + INSPECT, Executable.path()).output())
                .contains("open n\u00f6: no such file");
    }

    @Test
    void decodesUtf8WithoutTheLocaleCommand() {
        String command = "LC_ALL= LANG=xx_XX.UTF-8 JAVA_HOME=$(\"$0\" --jdk) PRAETOR_SKIP_BUILD=1 PATH=/nowhere";
        assertThat(shell(command + INSPECT, Executable.path()).output()).contains("open n\u00f6: no such file");
    }

    @Test
    void passesTheReleaseAndCommandName() throws IOException {
        stubJava(LauncherFiles.PRINT_ARGUMENTS);
        Files.writeString(home.resolve("lib/release"), "1.2.3 0123abcd\n");
        Path link = Files.createSymbolicLink(directory.resolve("consul"), Path.of(launcher));
        assertThat(shell("\"$0\" version", link.toString()).assertSuccess())
                .contains(" -Dpraetor.command=consul -Dpraetor.version=1.2.3 -Dpraetor.commit=0123abcd ");
    }

    @Test
    void usesAnInstalledJdkIfTheBundledRuntimeCannotRun() throws IOException {
        stubJava("echo installed");
        Path installed = Files.move(home.resolve("runtime"), directory.resolve("jdk"));
        shell("cp -a jdk home/runtime && echo '#!/missing/ld-linux.so' >home/runtime/bin/java", "sh")
                .assertSuccess();
        Path script = Path.of(launcher);
        Files.writeString(
                script,
                Files.readString(script).replaceAll("/lib(64)?/ld-linux|/usr/lib/jvm/|/opt/|/usr/java/", "/nowhere/"));
        String version = " HOME=/nowhere PATH=/nowhere \"$0\" version";

        assertThat(shell("JAVA_HOME=" + installed + version, launcher).assertSuccess())
                .isEqualTo("installed\n");
        ExternalProgram.Result withoutJdk = shell("JAVA_HOME=" + version, launcher);
        assertThat(withoutJdk.status()).isEqualTo(1);
        assertThat(withoutJdk.output())
                .startsWith("praetor: the bundled Java runtime needs Linux with glibc, and no JDK 25");

        // A runtime that was built for this system still comes first.
        stubJava("[ \"$1\" = -fullversion ] || echo bundled");
        assertThat(shell("JAVA_HOME=" + installed + version, launcher).assertSuccess())
                .isEqualTo("bundled\n");
    }

    @Test
    void makeCacheReportsAReadOnlyDirectory() throws IOException {
        stubJava("exit 1");
        // Permission bits do not restrict root, but a read-only mount does.
        assumeTrue(shell("unshare -rm mount --bind -o ro home home", "sh").status() == 0, "needs mount namespaces");
        ExternalProgram.Result result =
                shell("unshare -rm sh -c 'mount --bind -o ro home home && home/praetor --make-cache'", "sh");
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output()).contains(home.toRealPath() + " is not writable");
    }

    @Test
    void makeCacheReportsAConcurrentRun() throws IOException {
        stubJava("exit 1");
        Files.createDirectory(home.resolve("cache.new"));
        ExternalProgram.Result result = shell("\"$0\" --make-cache", launcher);
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output()).contains("another process is creating it");
        assertThat(home.resolve("cache.new")).isDirectory();
    }

    @Test
    void agentWithoutACacheNamesTheCommandThatCreatesIt() throws IOException {
        stubJava(LauncherFiles.PRINT_ARGUMENTS);
        assertThat(shell("\"$0\" agent", launcher).assertSuccess())
                .contains("-Dpraetor.cache.remedy=" + home.toRealPath() + "/praetor --make-cache ");
    }

    @Test
    void interruptStopsTheTraining() throws IOException {
        stubJava("case $* in *'Main tls '*) exit ;; esac; exec sleep 600");
        Process process = new ProcessBuilder("env", "--default-signal=INT", launcher, "--make-cache").start();
        // Two servers and their load generator.
        List<ProcessHandle> training =
                await().atMost(LIMIT).until(() -> stubProcesses(process), found -> found.size() == 3);
        try {
            shell("kill -s INT " + process.pid(), "sh").assertSuccess();
            await().atMost(LIMIT).untilAsserted(() -> {
                assertThat(training).noneMatch(ProcessHandle::isAlive);
                assertThat(home.resolve("cache.new")).doesNotExist();
            });
            assertThat(home.resolve("cache")).doesNotExist();
        } finally {
            training.forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    @Test
    void makeCacheForDevelopmentSkipsTheServerAndClientCaches() throws IOException {
        stubJava(WRITE_CACHE);
        shell("\"$0\" --make-cache dev", launcher).assertSuccess();
        assertThat(home.resolve("cache").toFile().list()).containsExactlyInAnyOrder("dev.aot", "command.aot", "jdk");
    }

    @Test
    void makeCacheDiscardsItsResultIfTheJarsChange() throws IOException {
        Files.writeString(home.resolve("lib/praetor-cli.jar"), "old");
        stubJava(WRITE_CACHE + "printf new >'" + home.resolve("lib/praetor-cli.jar") + "'");
        ExternalProgram.Result result = shell("\"$0\" --make-cache", launcher);
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output()).contains("rebuilt or upgraded during the training run");
        assertThat(home.resolve("cache")).doesNotExist();
        assertThat(home.resolve("cache.new")).doesNotExist();
    }

    private static List<ProcessHandle> stubProcesses(Process process) {
        return process.descendants()
                .filter(each -> each.info().commandLine().orElse("").endsWith("sleep 600"))
                .toList();
    }

    private void stubJava(String script) throws IOException {
        Path java = Files.writeString(home.resolve("runtime/bin/java"), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
    }

    private ExternalProgram.Result shell(String command, String argument) {
        return ExternalProgram.runToExit(LIMIT, directory, Map.of(), List.of("sh", "-c", command, argument));
    }
}
