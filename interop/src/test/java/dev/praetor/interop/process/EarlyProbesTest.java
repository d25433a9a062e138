package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks whose interval is far longer than the test, so that only early probes can change their status. */
final class EarlyProbesTest {

    private static final String RARELY = "\"Interval\": \"100000h\"";

    private final int port = Ports.free(1).getFirst();
    private final List<Process> programs = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void kill() {
        programs.forEach(program -> program.destroyForcibly().onExit().join());
        programs.clear();
    }

    private void startProgram() throws IOException {
        ExternalProgram.require("python3");
        programs.add(new ProcessBuilder("python3", "-m", "http.server", "--bind", "127.0.0.1", Integer.toString(port))
                .directory(directory.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start());
    }

    private void register(TestAgent agent, String name, String fields) {
        put(agent, "agent/service/register", """
            {"Name": "%s", "Check": {"HTTP": "http://localhost:%d/", %s}}
            """.formatted(name, port, fields));
    }

    private static String put(TestAgent agent, String path, String body) {
        HttpResponse<String> response = agent.put("/v1/" + path, body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    private static String check(TestAgent agent, String service) {
        return agent.get("/v1/health/checks/" + service).body().replace("\": \"", "\":\"");
    }

    private static void awaitStatus(TestAgent agent, String service, String status, String output) {
        await().untilAsserted(() -> assertThat(check(agent, service)).contains("\"Status\":\"" + status, output));
    }

    /** The agent watches a check's addresses, which must not rule out a target that has none. */
    @Test
    void aGrpcCheckDialsItsUnixSocket() {
        try (TestAgent agent = TestAgent.dev(directory, List.of())) {
            put(agent, "agent/service/register", """
                {"Name": "app", "Check": {"GRPC": "unix:missing.sock", "Interval": "1s"}}
                """);

            await().untilAsserted(() -> assertThat(check(agent, "app")).containsIgnoringCase("no such file"));
        }
    }

    @Test
    void statusFollowsAProgramThatStartsCrashesAndRestarts() throws IOException {
        String telemetry = "-hcl=telemetry { prometheus_retention_time = \"1h\", disable_hostname = true }";
        try (TestAgent agent = TestAgent.dev(directory, List.of(telemetry))) {
            register(agent, "web", RARELY);
            register(agent, "graced", RARELY + ", \"Status\": \"passing\"");
            register(agent, "tolerant", RARELY + ", \"FailuresBeforeCritical\": 2");
            register(agent, "cautious", RARELY + ", \"SuccessBeforePassing\": 2");
            await().until(() -> agent.get("/v1/agent/metrics?format=prometheus")
                    .body()
                    .contains("consul_praetor_checks_watched 4"));
            assertThat(check(agent, "graced")).contains("\"Status\":\"passing").doesNotContain("refused");

            startProgram();
            List.of("web", "graced", "tolerant", "cautious")
                    .forEach(name -> awaitStatus(agent, name, "passing", "200 OK"));
            put(agent, "session/create", "{\"ServiceChecks\": [{\"ID\": \"service:web\"}]}");

            kill();
            awaitStatus(agent, "web", "critical", "connection refused");
            awaitStatus(agent, "cautious", "critical", "connection refused");
            assertThat(check(agent, "tolerant")).contains("\"Status\":\"passing");
            assertThat(agent.get("/v1/session/list").body()).doesNotContain("service:web");

            startProgram();
            awaitStatus(agent, "web", "passing", "200 OK");
            assertThat(check(agent, "cautious")).contains("\"Status\":\"critical");
        }
    }

    @Test
    void healthPoliciesSeeEarlyResults() throws IOException {
        try (TestAgent agent = TestAgent.dev(directory)) {
            put(agent, "config", """
                {"Kind": "service-defaults", "Name": "damped", "Meta": {"praetor-flap-window": "1h"}}
                """);
            put(agent, "config", """
                {"Kind": "service-defaults", "Name": "protected", "Meta": {"praetor-protect-threshold": "0.5"}}
                """);
            register(agent, "damped", RARELY);
            register(agent, "protected", RARELY);

            for (int crash = 0; crash < 3; crash++) {
                startProgram();
                List.of("damped", "protected").forEach(name -> awaitStatus(agent, name, "passing", "200 OK"));
                kill();
                List.of("damped", "protected").forEach(name -> awaitStatus(agent, name, "critical", "refused"));
            }
            assertThat(agent.get("/v1/health/service/protected?passing").body()).contains("service:protected");

            startProgram();
            await().until(() ->
                    agent.get("/v1/agent/health/service/name/damped").statusCode() == 200);
            awaitStatus(agent, "protected", "passing", "200 OK");
            assertThat(check(agent, "damped")).contains("\"Status\":\"critical", "Flapping");
        }
    }

    @Test
    void settingRestoresConsulsTiming() throws IOException {
        startProgram();
        try (TestAgent agent = TestAgent.start(directory, List.of("-dev", "-hcl=disable_early_probes = true"))) {
            register(agent, "rare", RARELY);
            register(agent, "frequent", "\"Interval\": \"1s\"");

            awaitStatus(agent, "frequent", "passing", "200 OK");
            kill();
            awaitStatus(agent, "frequent", "critical", "connection refused");

            assertThat(check(agent, "rare")).contains("\"Status\":\"critical", "\"Output\":\"\"");
        }
    }
}
