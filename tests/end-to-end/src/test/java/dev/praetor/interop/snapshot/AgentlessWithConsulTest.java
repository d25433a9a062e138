package dev.praetor.interop.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.agent.TestAgent;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Consul sees cluster-owned services as ordinary catalog rows. Needs {@code CONSUL_BINARY}. */
@Tag("slow")
@Tag("consul")
final class AgentlessWithConsulTest {

    private static final String PASSING = "/v1/health/service/web?passing";

    @TempDir
    private Path directory;

    private TestAgent startPraetor() {
        return TestAgent.dev(directory, List.of("-hcl", "agentless { agent_api = true }"));
    }

    private static void register(TestAgent server) {
        String web = """
            {"ID": "Web-1", "Name": "web", "Check": {"TTL": "1h", "Status": "passing"}}
            """;
        assertThat(server.put("/v1/agent/service/register", web).statusCode()).isEqualTo(200);
    }

    private static void copy(TestAgent from, TestAgent to) {
        Snapshots.Response restored = Snapshots.restore(to.url(), Snapshots.save(from.url()));
        assertThat(restored.status()).as(restored.text()).isEqualTo(200);
    }

    @Test
    void snapshotKeepsTheStatusInConsulAndTheCheckOnItsWayBack() {
        try (TestAgent consul = TestAgent.start(RealConsul.require(), directory, List.of("-dev"))) {
            try (TestAgent first = startPraetor()) {
                register(first);
                copy(first, consul);
            }
            assertThat(consul.get(PASSING).body()).contains("agentless", "service:Web-1");
            try (TestAgent second = startPraetor()) {
                copy(consul, second);
                assertThat(second.put("/v1/agent/check/fail/service:Web-1", "").statusCode())
                        .isEqualTo(200);
                assertThat(second.get(PASSING).body()).doesNotContain("Web-1");
            }
        }
    }

    private List<String> clientFlags(String name, TestAgent server) {
        return List.of(
                "-node", name, "-data-dir", directory.resolve(name).toString(), "-retry-join", server.lanAddress());
    }

    @Test
    void clientAgentFollowsTheInstance() {
        RealConsul consul = RealConsul.require();
        try (TestAgent server = startPraetor();
                TestAgent client = TestAgent.start(consul, directory, clientFlags("client", server))) {
            register(server);
            assertThat(client.get(PASSING + "&cached").body()).contains("agentless", "service:Web-1");
            server.put("/v1/agent/check/fail/service:Web-1", "");
            Awaitility.await()
                    .untilAsserted(() ->
                            assertThat(client.get(PASSING + "&cached").body()).isEqualTo("[]"));
        }
    }

    @Test
    void clientAgentWithTheReservedNameRemovesNothing() {
        RealConsul consul = RealConsul.require();
        try (TestAgent server = startPraetor()) {
            register(server);
            try (TestAgent client = TestAgent.start(consul, directory, clientFlags("agentless", server))) {
                Awaitility.await().until(() -> client.log().contains("is reserved"));
                assertThat(server.get("/v1/agent/members").body()).doesNotContain("\"agentless\"");
            }
            assertThat(server.get(PASSING).body()).contains("Web-1").doesNotContain("serfHealth");
        }
    }
}
