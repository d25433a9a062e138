package dev.praetor.interop.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.process.Programs;
import dev.praetor.interop.agent.Executable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code praetor demo} without privileges, from an installation that it cannot write to. */
@Tag("soak")
@Tag("slow")
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class DemoTest {

    @TempDir
    static Path shared;

    private static Path launcher;

    /** The checkout may be in root's home directory. */
    @BeforeAll
    static void install() throws IOException {
        Path home = shared.resolve("praetor");
        Programs.output(List.of(
                "cp",
                "-a",
                Executable.root()
                        .resolve("packaging/distribution/target/praetor")
                        .toString(),
                home.toString()));
        Programs.output(List.of("chmod", "-R", "a+rX,go-w", shared.toString()));
        launcher = home.resolve("praetor");
    }

    @Test
    void everyClaimHoldsAndTheUsersClusterIsLeftAlone() throws Exception {
        try (ServerSocketChannel real = ServerSocketChannel.open()) {
            real.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .configureBlocking(false);
            String address = "127.0.0.1:" + real.socket().getLocalPort();
            Map<String, String> environment = Map.of(
                    "CONSUL_HTTP_ADDR", address,
                    "PRAETOR_HTTP_ADDR", address,
                    "HTTPS_PROXY", address,
                    "CONSUL_HTTP_SSL", "true",
                    "CONSUL_HTTP_TOKEN_FILE", shared.resolve("missing").toString());
            try (Demo demo = new Demo(environment, "-auto")) {
                assertThat(demo.awaitExit()).as(demo.output()).isZero();

                assertThat(demo.output())
                        .containsPattern("PASS  It left DNS after [\\d.]+ m?s")
                        .containsPattern("PASS  0 of [1-9]\\d+ requests failed")
                        .contains(
                                "PASS  The typo broke 1 of 3 instances, and was never stored.",
                                "PASS  History names alice, and 3 of 3 instances charge $25.00 again.",
                                "4 of 4 claims held.")
                        .doesNotContain("Press Enter", "Warning", "\u001b");
                assertThat(shapes(demo.output())).containsSubsequence(shapes(outputInReadme()));
                assertThat(real.accept()).isNull();
                demo.assertNothingIsLeft();
            }
        }
    }

    @Test
    void autoFailsIfASecondServerDiesWithTheLeader() throws Exception {
        try (Demo demo = new Demo(Map.of(), "-auto")) {
            String leader = demo.awaitLine("# (server-\\d), the leader");
            demo.kill("-config-dir=" + (leader.equals("server-3") ? "server-2" : "server-3"));

            assertThat(demo.awaitExit()).as(demo.output()).isEqualTo(1);
            assertThat(demo.output()).containsPattern("FAIL  [1-9]\\d* of \\d+ requests failed");
            demo.assertNothingIsLeft();
        }
    }

    @Test
    void failsIfNoHealthCheckStopsTheBadChange() throws Exception {
        try (Demo demo = new Demo(Map.of());
                HttpClient http = HttpClient.newHttpClient()) {
            String link = demo.awaitLine("Web UI: .*/ui/#demo=(.*)");
            String address = demo.awaitLine("export CONSUL_HTTP_ADDR=(.*)");
            String token = Files.readString(Path.of(demo.awaitLine("export CONSUL_HTTP_TOKEN_FILE='(.*)'")))
                    .strip();
            demo.awaitLine("(Press Enter)");
            HttpRequest self = HttpRequest.newBuilder(URI.create("http://" + address + "/v1/acl/token/self"))
                    .header("X-Consul-Token", link)
                    .build();
            assertThat(http.send(self, HttpResponse.BodyHandlers.ofString()).body())
                    .contains("\"demo login link\"", "global-management");
            assertThat(demo.output()).doesNotContain(token);
            for (int i = 1; i <= 3; i++) {
                URI check = URI.create("http://" + address + "/v1/agent/check/deregister/service:shop-" + i);
                HttpRequest request = HttpRequest.newBuilder(check)
                        .header("X-Consul-Token", token)
                        .PUT(HttpRequest.BodyPublishers.noBody())
                        .build();
                assertThat(http.send(request, HttpResponse.BodyHandlers.discarding())
                                .statusCode())
                        .isEqualTo(200);
            }
            demo.pressEnter();
            demo.awaitLine("(Press Enter)");
            demo.process.getOutputStream().close();

            assertThat(demo.awaitExit()).as(demo.output()).isEqualTo(1);
            assertThat(demo.output())
                    .contains(
                            "FAIL  The typo broke 3 of 3 instances, and the key was overwritten.",
                            "FAIL  History names alice, and 0 of 3 instances",
                            "2 of 4 claims held.");
        }
    }

    @Test
    void twoDemosRunTogetherAndSignalsLeaveNothing() throws Exception {
        try (Demo interrupted = new Demo(Map.of())) {
            interrupted.awaitLine("(Press Enter)");
            try (Demo killed = new Demo(Map.of())) {
                killed.awaitLine("(Press Enter)");
                assertThat(killed.processes()).hasSizeGreaterThanOrEqualTo(7);

                assertThat(killed.listeners())
                        .hasSizeGreaterThan(4)
                        .allSatisfy(address -> assertThat(address).containsPattern("127\\.0\\.0\\.1]?:"));

                Programs.output(List.of("sh", "-c", "kill -KILL -" + killed.process.pid()));
                await().untilAsserted(killed::assertNothingIsLeft);
            }
            Programs.output(List.of("sh", "-c", "kill -INT " + interrupted.process.pid()));

            assertThat(interrupted.awaitExit()).isEqualTo(130);
            assertThat(interrupted.output()).doesNotContain("kill -9", "Error", "FAIL");
            interrupted.assertNothingIsLeft();
        }
    }

    private static String outputInReadme() throws IOException {
        String readme = Files.readString(Executable.root().resolve("README.md"));
        return readme.split("\\$ ./praetor demo -auto\n", 2)[1].split("```", 2)[0];
    }

    /** Returns the lines without their measurements. */
    private static List<String> shapes(String output) {
        return output.lines()
                .map(line -> line.replaceAll("\\d[\\d.]*( m?s\\b)?", "N"))
                .toList();
    }

    private static final class Demo implements AutoCloseable {

        private final Path temporary = Files.createTempDirectory(shared, "with space");
        private final StringBuilder output = new StringBuilder();
        private final Process process;

        Demo(Map<String, String> environment, String... flags) throws IOException {
            // Like a shell's job, the demo leads a process group.
            List<String> command = new ArrayList<>(List.of("setsid"));
            if (Files.getAttribute(temporary, "unix:uid").equals(0)) {
                Files.setAttribute(temporary, "unix:uid", 65534);
                command.addAll(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
            }
            command.addAll(List.of(launcher.toString(), "demo"));
            command.addAll(List.of(flags));
            ProcessBuilder builder =
                    new ProcessBuilder(command).directory(shared.toFile()).redirectErrorStream(true);
            builder.environment().putAll(environment);
            builder.environment().put("TMPDIR", temporary.toString());
            process = builder.start();
        }

        /** Reads up to the next matching line, and returns the pattern's group. */
        String awaitLine(String pattern) throws IOException {
            String line;
            while ((line = process.inputReader().readLine()) != null) {
                output.append(line).append('\n');
                Matcher matcher = Pattern.compile(pattern).matcher(line);
                if (matcher.find()) {
                    return matcher.group(1);
                }
            }
            throw new AssertionError("no line matches " + pattern + ":\n" + output);
        }

        int awaitExit() throws IOException, InterruptedException {
            output.append(process.inputReader().readAllAsString());
            return process.waitFor();
        }

        String output() {
            return output.toString();
        }

        void pressEnter() throws IOException {
            process.outputWriter().append('\n').flush();
        }

        /** The JDK truncates command lines as long as an agent's. */
        void kill(String argument) throws IOException {
            for (ProcessHandle child : process.children().toList()) {
                try {
                    if (Files.readString(Path.of("/proc/" + child.pid(), "cmdline"))
                            .contains(argument)) {
                        child.destroyForcibly();
                        return;
                    }
                } catch (IOException exited) {
                    // This was the leader.
                }
            }
            throw new IOException("no child has the argument " + argument);
        }

        /** Finds the demo's processes by their working directory, which also works for orphans. */
        List<ProcessHandle> processes() {
            return ProcessHandle.allProcesses().filter(this::runsInWorkspace).toList();
        }

        /** Returns the TCP and UDP addresses that the demo and its processes listen on. */
        List<String> listeners() throws IOException {
            List<ProcessHandle> owners = new ArrayList<>(processes());
            owners.add(process.toHandle());
            return Programs.output(List.of("ss", "-Hltunp"))
                    .lines()
                    .filter(line -> owners.stream().anyMatch(owner -> line.contains("pid=" + owner.pid() + ",")))
                    .map(line -> line.split("\\s+", -1)[4])
                    .toList();
        }

        private boolean runsInWorkspace(ProcessHandle other) {
            try {
                return Files.readSymbolicLink(Path.of("/proc/" + other.pid(), "cwd"))
                        .startsWith(temporary);
            } catch (IOException exitedOrForeign) {
                return false;
            }
        }

        void assertNothingIsLeft() {
            assertThat(temporary).isEmptyDirectory();
            await().untilAsserted(() -> assertThat(processes()).isEmpty());
        }

        @Override
        public void close() {
            process.destroy();
            process.onExit().join();
        }
    }
}
