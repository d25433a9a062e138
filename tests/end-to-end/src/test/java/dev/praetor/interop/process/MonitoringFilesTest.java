package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.json.JsonTree;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the alert rules and the dashboard that ship with the manual against a running server without telemetry settings. */
@Tag("slow")
final class MonitoringFilesTest {
    private static final Pattern METRIC = Pattern.compile("\\b(?:consul|praetor|process|go)_\\w+");
    private static final String CLIENT_METRIC = "consul_dns_outage_reads";

    /** It has a series only during a failure, which {@code AlertRulesTest} causes. */
    private static final String CONDITIONAL = "consul_praetor_service_extra_primaries";

    @TempDir
    private Path directory;

    @Test
    void everyMetricExistsOnARunningServer() throws IOException {
        Path files = Executable.root().resolve("docs/monitoring");
        Set<String> alerts = names(Files.readString(files.resolve("alerts.yml")));
        Set<String> dashboard =
                names(String.valueOf(JsonTree.parse(Files.readAllBytes(files.resolve("dashboard.json")))));
        assertThat(alerts).contains("consul_server_isLeader");
        assertThat(alerts.remove(CONDITIONAL)).isTrue();
        assertThat(dashboard).contains("consul_raft_commitTime");
        List<String> flags =
                List.of("-server", "-bootstrap", "-node=monitored", "-data-dir=" + directory.resolve("data"));
        try (TestAgent server = TestAgent.start(directory, flags);
                TestAgent other = TestAgent.dev(Files.createDirectory(directory.resolve("other")))) {
            // One metric appears only with a second Raft cluster.
            assertThat(server.put("/v1/agent/join/" + other.lanAddress(), "").statusCode())
                    .isEqualTo(200);

            await().untilAsserted(() ->
                    assertThat(exported(server)).containsAll(alerts).containsAll(dashboard));
            assertThat(server.get("/v1/agent/metrics?format=prometheus").body())
                    .as("the mesh is unused, so it has no CA")
                    .contains("\nconsul_mesh_active_root_ca_expiry NaN\n");
        }
    }

    @Test
    void clientAgentHasItsOwnMetricButNoZerosOfServers() throws IOException {
        try (TestAgent client =
                TestAgent.launch(directory, List.of("-data-dir=" + directory.resolve("data")), Map.of())) {
            await().ignoreExceptions()
                    .untilAsserted(() -> assertThat(exported(client)).contains(CLIENT_METRIC));
            await().untilAsserted(() -> assertThat(
                            client.get("/v1/agent/metrics?format=prometheus").body())
                    .contains("problem=\"no-server-known\"", "\nconsul_praetor_checked 1\n"));
            assertThat(exported(client))
                    .doesNotContain("consul_autopilot_healthy", "consul_mesh_active_root_ca_expiry");
        }
    }

    private static Set<String> exported(TestAgent server) {
        return server.get("/v1/agent/metrics?format=prometheus")
                .body()
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("[ {]", 2)[0])
                .collect(Collectors.toSet());
    }

    private static Set<String> names(String text) {
        return METRIC.matcher(text).results().map(MatchResult::group).collect(Collectors.toCollection(TreeSet::new));
    }
}
