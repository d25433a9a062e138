package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.EnrolledCluster;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class DeadNodeCleanupTest {

    private static final String GOSSIP = """
        gossip_lan { probe_interval = "400ms", probe_timeout = "200ms" }
        telemetry { prometheus_retention_time = "1h", disable_hostname = true }
        """;

    @TempDir
    private Path directory;

    @Test
    void enrolledAgentsAreRemovedAfterAPauseAndRegisterEverythingWhenTheyReturn() throws IOException {
        try (EnrolledCluster cluster = new EnrolledCluster(directory)) {
            cluster.init(GOSSIP);
            String token = cluster.token("service \"web\" { policy = \"write\" }");
            for (String node : List.of("killed", "suspended")) {
                cluster.join(node, false, GOSSIP);
                String service = "{\"Name\":\"web\",\"Check\":{\"TTL\":\"1h\"}}";
                await().until(() -> cluster.agent(node)
                                .put("/v1/agent/service/register?token=" + token, service)
                                .statusCode()
                        == 200);
                await().until(() -> cluster.agent(node)
                                .put("/v1/agent/check/pass/service:web?token=" + token, "")
                                .statusCode()
                        == 200);
            }
            awaitRegistered(cluster);

            cluster.agent("killed").kill();
            cluster.agent("suspended").signal("STOP");
            await().untilAsserted(() -> assertThat(cluster.get("health/state/critical?filter=CheckID==serfHealth"))
                    .contains("killed", "suspended"));
            reload(cluster, "0.3");
            awaitGauge(cluster, 1);
            assertThat(cluster.agent(EnrolledCluster.FIRST).log()).contains("dead node cleanup is paused");
            assertThat(cluster.get("catalog/service/web")).contains("killed", "suspended");

            reload(cluster, "1");
            awaitGauge(cluster, 0);
            for (String list : List.of("agent/members", "catalog/nodes", "catalog/service/web")) {
                await().untilAsserted(() -> assertThat(cluster.get(list)).doesNotContain("killed", "suspended"));
            }
            assertThat(cluster.get("praetor/history?kind=node&name=killed&limit=1"))
                    .contains("\"Op\":\"delete\"", "\"Cause\":\"cluster\"");

            cluster.agent("suspended").signal("CONT");
            cluster.start("killed");
            awaitRegistered(cluster);

            revokedAgentIsToldWhyAndStaysOut(cluster);
        }
    }

    private static void revokedAgentIsToldWhyAndStaysOut(EnrolledCluster cluster) {
        cluster.agent("killed").kill();
        await().untilAsserted(() -> assertThat(cluster.get("agent/members")).doesNotContain("killed"));
        cluster.run("force-leave", "-prune", "killed");

        TestAgent revoked = cluster.launch("killed");

        await().untilAsserted(() -> assertThat(revoked.log()).contains("is revoked", "join it again"));
        await().untilAsserted(() ->
                assertThat(cluster.agent(EnrolledCluster.FIRST).log()).contains("ignoring a revoked member"));
        assertThat(cluster.get("catalog/nodes")).doesNotContain("killed");
    }

    private static void reload(EnrolledCluster cluster, String share) throws IOException {
        Files.writeString(
                cluster.file(EnrolledCluster.FIRST, "cleanup.hcl"),
                "cleanup { failed_node_after = \"5s\", max_failed_share = " + share + " }");
        cluster.run("reload");
    }

    private static void awaitGauge(EnrolledCluster cluster, int value) {
        await().untilAsserted(() -> assertThat(cluster.get("agent/metrics?format=prometheus"))
                .contains("\nconsul_praetor_cleanup_paused " + value));
    }

    /** If gossip loses a message, the agent catches up in its periodic sync, which can take two minutes. */
    private static void awaitRegistered(EnrolledCluster cluster) {
        for (String node : List.of("killed", "suspended")) {
            await().atMost(Duration.ofMinutes(3))
                    .untilAsserted(() -> assertThat(cluster.get("health/node/" + node))
                            .contains("serfHealth", "service:web")
                            .doesNotContain("critical"));
        }
    }
}
