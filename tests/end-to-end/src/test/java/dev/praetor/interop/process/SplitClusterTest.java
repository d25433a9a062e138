package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.OfflineCommands;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two servers that each bootstrapped a cluster meet in one gossip pool, and are merged as in
 * docs/operate/failures/split-cluster.md#servers-belong-to-different-raft-clusters.
 */
@Tag("slow")
@Tag("soak")
final class SplitClusterTest {

    private static final String HEADER = "X-Praetor-Raft-Clusters";
    private static final String HEALTH = "/v1/operator/autopilot/health";
    private static final String PEERS = "/v1/operator/raft/configuration";

    @TempDir
    private Path directory;

    private final List<Integer> ports = Ports.free(6);

    private TestAgent server(int number, String flag) {
        return TestAgent.start(
                directory,
                List.of(
                        "-server",
                        flag,
                        "-node=s" + number,
                        "-data-dir=" + directory.resolve("s" + number),
                        "-server-port=" + ports.get(3 * number - 3),
                        "-serf-lan-port=" + ports.get(3 * number - 2),
                        "-serf-wan-port=" + ports.get(3 * number - 1),
                        "-hcl=telemetry { prometheus_retention_time = \"1m\" disable_hostname = true }"));
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(90));
    }

    private String command(TestAgent agent, String... arguments) {
        String[] command = new String[arguments.length + 1];
        command[0] = Executable.path();
        System.arraycopy(arguments, 0, command, 1, arguments.length);
        return ExternalProgram.run(directory, agent.environment(), command);
    }

    private static String metrics(TestAgent agent) {
        return agent.get("/v1/agent/metrics?format=prometheus").body();
    }

    @Test
    void isReportedEverywhereUntilItIsFixed() throws IOException {
        String join = "127.0.0.1:" + ports.get(1);
        try (TestAgent survivor = server(1, "-bootstrap")) {
            survivor.put("/v1/kv/owner", "s1");
            assertThat(metrics(survivor)).doesNotContain("raft_clusters");
            try (TestAgent other = server(2, "-bootstrap")) {
                other.put("/v1/kv/owner", "s2");
                assertThat(other.put("/v1/agent/join/" + join, "").statusCode()).isEqualTo(200);
                assertReported(survivor);
                await().until(() -> other.log().contains("servers of different Raft clusters"));
                other.terminate();
            }

            OfflineCommands.repair(directory.resolve("s2"), "-yes").assertSuccess();
            try (TestAgent other = server(2, "-retry-join=" + join)) {
                await().until(() -> survivor.get(HEALTH).statusCode() == 200);
                await().until(() -> other.get("/v1/kv/owner?raw&stale").body().equals("s1"));
                assertThat(survivor.get(HEALTH).body()).contains("\"s2\"").doesNotContain("RaftClusters");
                HttpResponse<String> members = survivor.get("/v1/agent/members");
                assertThat(members.headers().firstValue(HEADER)).isEmpty();
                assertThat(members.body()).doesNotContain("praetor");
                assertThat(metrics(survivor)).contains("consul_raft_clusters 1");

                await().until(() -> other.log().contains("repaired the Raft data"));
                try (DirectoryStream<Path> aside =
                        Files.newDirectoryStream(directory.resolve("s2/consensus"), "damaged-*")) {
                    OfflineCommands.export(aside.iterator().next(), directory.resolve("s2.snap"))
                            .assertSuccess();
                }
                command(survivor, "snapshot", "restore", "s2.snap");
                assertThat(survivor.get("/v1/kv/owner?raw").body()).isEqualTo("s2");
            }
        }
    }

    /**
     * A server that has just started gossips no cluster ID. To make that moment last, an empty server gossips the node ID
     * and RPC address of a server that has data.
     */
    @Test
    void theLeaderDoesNotAddAServerWhoseGossipLacksItsClusterId() throws IOException {
        try (TestAgent leader = server(1, "-bootstrap");
                TestAgent other = server(2, "-bootstrap")) {
            String id = Files.readString(directory.resolve("s2/node-id")).strip();
            List<String> flags = List.of(
                    "-server",
                    "-node=s2",
                    "-node-id=" + id,
                    "-data-dir=" + directory.resolve("empty"),
                    "-server-port=" + ports.get(3),
                    "-bind=127.0.0.2",
                    "-serf-lan-bind=127.0.0.1",
                    "-advertise=127.0.0.1",
                    "-serf-wan-port=-1",
                    "-retry-join=127.0.0.1:" + ports.get(1));
            try (TestAgent _ = TestAgent.launch(directory, flags, Map.of())) {
                await().untilAsserted(() -> assertThat(
                                leader.log() + leader.get(PEERS).body())
                        .containsAnyOf("it belongs to a different Raft cluster", "\"ID\":\"" + id));

                assertThat(leader.get(PEERS).body()).contains("\"s1\"").doesNotContain(id);
                assertThat(other.get(PEERS).body()).contains(id);
            }
        }
    }

    private void assertReported(TestAgent server) {
        await().untilAsserted(() -> assertThat(server.log())
                .containsPattern("\\[ERROR] agent: servers of different Raft clusters.*\\[s1] \\[s2].*fix="));
        HttpResponse<String> health = server.get(HEALTH);
        assertThat(health.statusCode()).isEqualTo(429);
        assertThat(health.body()).contains("\"RaftClusters\":[", "\"Servers\":[\"s1\"]", "\"Servers\":[\"s2\"]");
        assertThat(server.get("/v1/agent/members").headers().firstValue(HEADER)).hasValue("2");
        assertThat(metrics(server)).contains("consul_raft_clusters 2");
        String warning = "WARNING: The servers belong to 2 different Raft clusters: [s1] [s2].";
        assertThat(command(server, "members")).contains(warning);
        assertThat(command(server, "operator", "autopilot", "state")).contains(warning);
    }
}
