package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests signal handling in an agent, also under {@code nohup} (docs/internals/consul/cli.md section 1.7). */
@Tag("slow")
final class SignalsTest {

    @TempDir
    private Path directory;

    @Test
    void signalsDumpMetricsReloadAndStop() throws IOException, InterruptedException {
        try (TestAgent agent = TestAgent.start(underNohup(), directory, List.of("-dev"))) {
            awaitMetric(
                    agent,
                    "\\[\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d0 \\+0000 UTC]\\[G] 'consul\\..*\\.state\\.nodes\\.dc1':"
                            + " 1\\.000");
            awaitMetric(agent, "]\\[S] 'consul\\.api\\.http\\..*': Count: \\d+ .*Sum: [0-9.]+ LastUpdated: .*");

            agent.signal("HUP");
            Awaitility.await()
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> agent.log().contains("agent: Caught: signal=hangup"));
            assertThat(agent.get("/v1/status/leader").statusCode()).isEqualTo(200);
            assertThat(agent.terminate()).isEqualTo(1);
        }
    }

    @Test
    void handlesAHangupAsSoonAsItServesRequests() throws IOException, InterruptedException {
        try (TestAgent agent = TestAgent.start(underNohup(), directory, List.of("-dev"))) {
            agent.signal("HUP");

            Awaitility.await()
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> agent.log().contains("agent: Caught: signal=hangup"));
            assertThat(agent.process().isAlive()).isTrue();
        }
    }

    /** The JVM's options and the last configuration file come from pipes, which hold the start at those two points. */
    @Test
    void hangupsDuringTheStartLoseNoEditAndAreNotIgnoredInChildren() throws IOException {
        Files.writeString(directory.resolve("first.hcl"), "");
        Files.writeString(directory.resolve("edited"), """
            enable_local_script_checks = true
            check { name = "child", interval = "1s", args = ["grep", "SigIgn", "/proc/self/status"] }
            """);
        String launcher = script("""
            cd '%s' && mkfifo options last.hcl
            {
                { kill -HUP $$; rm options; touch options; } >options
                { mv edited first.hcl; rm last.hcl; touch last.hcl; kill -HUP $$; } >last.hcl
            } &
            export PRAETOR_JAVA_OPTIONS="$PRAETOR_JAVA_OPTIONS -XX:Flags=options"
            exec env --default-signal=HUP '%s' "$@" -config-file=first.hcl -config-file=last.hcl
            """.formatted(directory, Executable.path()));

        try (TestAgent agent = TestAgent.start(launcher, directory, List.of("-dev"))) {
            // SIGHUP is the mask's lowest bit.
            Awaitility.await()
                    .untilAsserted(
                            () -> assertThat(agent.get("/v1/agent/checks").body())
                                    .containsPattern("SigIgn:..[0-9a-f]{15}[02468ace]"));
        }
    }

    @Test
    void ctrlCStopsADevAgent() throws IOException, InterruptedException {
        try (TestAgent agent = TestAgent.start(underNohup(), directory, List.of("-dev"))) {
            agent.signal("INT");

            assertThat(agent.awaitExit()).isEqualTo(1);
            assertThat(agent.log()).contains("agent: Caught: signal=interrupt");
        }
    }

    /**
     * Repeats a request and the signal, because a signal prints only one ten-second interval, which may be earlier or
     * later than any single request.
     */
    private static void awaitMetric(TestAgent agent, String pattern) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> {
                    agent.get("/v1/status/leader");
                    agent.signal("USR1");
                    assertThat(agent.log()).containsPattern(pattern);
                });
    }

    private String underNohup() throws IOException {
        return script("exec nohup " + Executable.path() + " \"$@\"\n");
    }

    private String script(String commands) throws IOException {
        Path script = directory.resolve("praetor");
        Files.writeString(script, "#!/bin/sh\n" + commands);
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        return script.toString();
    }
}
