package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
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
                .redirectError(directory.resolve("requests").toFile())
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

    private static void awaitListed(TestAgent agent, boolean listed, String... services) {
        for (String service : services) {
            await().alias(service)
                    .until(() -> agent.get("/v1/health/service/" + service + "?passing")
                                    .body()
                                    .contains("\"Service\"")
                            == listed);
        }
    }

    private static String metrics(TestAgent agent) {
        return agent.get("/v1/agent/metrics?format=prometheus").body();
    }

    /** The timeout is far longer than the test, so no status can change. */
    @Test
    void aHangKeepsTrafficFromHalfOfAService() throws Exception {
        startProgram();
        try (TestAgent agent = TestAgent.dev(directory, List.of())) {
            for (String id : List.of("web1", "web2")) {
                put(agent, "agent/service/register", """
                    {"ID": "%s", "Name": "web", "Check": {"HTTP": "http://localhost:%d/?%1$s", "Interval": "1s", "Timeout": "1h"}}
                    """.formatted(id, port));
            }
            Supplier<Integer> listed =
                    () -> agent.get("/v1/health/service/web?passing").body().split("\"Checks\"", -1).length - 1;
            // A check is watched once a regular probe has succeeded, and the log has a line for each request.
            await().until(() -> listed.get() == 2
                    && Stream.of("?web1", "?web2")
                            .allMatch(id ->
                                    requests().filter(line -> line.contains(id)).count() > 2));

            signal("STOP");
            await().until(() -> listed.get() == 1);
            assertThat(check(agent, "web"))
                    .containsOnlyOnce("\"Status\":\"critical")
                    .contains("_suspect:_silent:service:web");

            signal("CONT");
            await().until(() -> listed.get() == 2);
        }
    }

    private Stream<String> requests() {
        try {
            return Files.readAllLines(directory.resolve("requests")).stream();
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
    }

    private void signal(String name) throws IOException, InterruptedException {
        String command = "kill -" + name + " " + programs.getFirst().pid();
        assertThat(new ProcessBuilder("sh", "-c", command).start().waitFor()).isZero();
    }

    @Test
    void aCrashKeepsTrafficAwayAndTakesNothingElse() throws IOException {
        String telemetry = "-hcl=telemetry { prometheus_retention_time = \"1h\", disable_hostname = true }";
        try (TestAgent agent = TestAgent.dev(directory, List.of(telemetry))) {
            register(agent, "web", RARELY);
            register(agent, "graced", RARELY + ", \"Status\": \"passing\"");
            register(agent, "tolerant", RARELY + ", \"FailuresBeforeCritical\": 2");
            register(agent, "warm", RARELY + ", \"SuccessBeforePassing\": 2, \"Status\": \"passing\"");
            register(agent, "cold", RARELY + ", \"SuccessBeforePassing\": 2");
            put(agent, "agent/service/register", """
                {"Name": "proxy", "Check": {"AliasService": "web"}}
                """);
            assertThat(agent.post("/v1/query", """
                {"Name": "any", "Service": {"Service": "web", "IgnoreCheckIDs": ["service:web"]}}
                """).statusCode()).isEqualTo(200);
            await().until(() -> metrics(agent).contains("consul_praetor_checks_watched 5"));
            assertThat(check(agent, "graced")).contains("\"Status\":\"passing").doesNotContain("refused");

            startProgram();
            List.of("web", "graced", "tolerant", "warm").forEach(name -> awaitStatus(agent, name, "passing", "200 OK"));
            awaitListed(agent, true, "proxy");
            put(agent, "session/create", """
                {"ServiceChecks": [{"ID": "service:web"}, {"ID": "service:proxy"}]}
                """);

            kill();
            awaitListed(agent, false, "web", "proxy");
            assertThat(check(agent, "web")).contains("\"_suspect:service:web\"", "connection refused");
            assertThat(agent.get("/v1/agent/health/service/id/web").statusCode())
                    .isEqualTo(503);
            assertThat(agent.get("/v1/praetor/explain/health?service=web").body())
                    .contains("The check service:web is suspect", "\"Since\"");
            assertThat(agent.get("/v1/query/any/execute").body()).contains("service:web");
            assertThat(metrics(agent)).contains("instances{service=\"web\",status=\"passing\"} 1");
            assertThat(agent.put("/v1/agent/check/deregister/_suspect:service:web", "")
                            .statusCode())
                    .isEqualTo(404);
            awaitListed(agent, true, "tolerant");

            put(agent, "agent/service/register?replace-existing-checks", """
                {"Name": "web", "Check": {"HTTP": "http://localhost:%d/", %s}}
                """.formatted(port, RARELY));
            assertThat(check(agent, "web")).contains("_suspect:");

            startProgram();
            awaitListed(agent, true, "web", "proxy", "warm", "graced");
            assertThat(check(agent, "web")).doesNotContain("_suspect:");
            assertThat(agent.get("/v1/session/list").body()).contains("service:web");
            assertThat(check(agent, "cold")).contains("\"Status\":\"critical");
        }
    }

    @Test
    void suspicionCountsTowardNoHealthPolicy() throws IOException {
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
                awaitListed(agent, true, "damped");
                await().until(() -> !check(agent, "protected").contains("\"critical\""));
                // A new check takes a second, after which a crash no longer looks like an effect of the last probe.
                register(agent, "new" + crash, RARELY);
                awaitListed(agent, true, "new" + crash);
                kill();
                List.of("damped", "protected").forEach(name -> awaitStatus(agent, name, "critical", "_suspect:"));
            }
            awaitListed(agent, false, "protected");

            startProgram();
            awaitListed(agent, true, "damped");
            assertThat(check(agent, "damped")).doesNotContain("Flapping");
        }
    }

    @Test
    void aRestartOfTheAgentEndsASuspicionAndRemembersAWarmUp() throws IOException {
        startProgram();
        try (TestAgent agent = TestAgent.durable(directory)) {
            register(agent, "web", RARELY);
            register(agent, "warm", RARELY + ", \"SuccessBeforePassing\": 2, \"Status\": \"passing\"");
            register(agent, "cold", RARELY + ", \"SuccessBeforePassing\": 2");
            awaitListed(agent, true, "web");
            kill();
            awaitStatus(agent, "web", "critical", "_suspect:");
            agent.kill();
        }
        try (TestAgent agent = TestAgent.durable(directory)) {
            await().until(() -> check(agent, "web").contains("service:web")
                    && !check(agent, "web").contains("_suspect:"));
            startProgram();

            awaitListed(agent, true, "web");
            awaitStatus(agent, "warm", "passing", "200 OK");
            assertThat(check(agent, "cold")).contains("\"Status\":\"critical");
        }
    }

    @Test
    void anInstanceCanRegisterInMaintenanceMode() {
        try (TestAgent agent = TestAgent.dev(directory)) {
            put(agent, "agent/service/register?maintenance&reason=trial", """
                {"Name": "web"}
                """);
            assertThat(check(agent, "web")).contains("_service_maintenance:web", "trial");
            assertThat(agent.put("/v1/agent/service/register?maintenance=perhaps", "{\"Name\": \"web\"}")
                            .body())
                    .contains("Invalid value for maintenance: \"perhaps\"");

            put(agent, "agent/service/maintenance/web?enable=false", "");
            awaitListed(agent, true, "web");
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
