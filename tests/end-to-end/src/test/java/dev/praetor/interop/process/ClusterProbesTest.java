package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three real servers, two of them read replicas, probe cluster-owned instances and an external node. */
@Tag("slow")
final class ClusterProbesTest {

    private static final int INSTANCES = 60;

    private final Map<String, TestAgent> servers = new LinkedHashMap<>();
    private final AtomicInteger status = new AtomicInteger(200);

    @TempDir
    private Path directory;

    private TestAgent leader;
    private HttpServer target;

    @BeforeEach
    void start() throws IOException {
        target = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 200, "/", exchange -> {
            exchange.sendResponseHeaders(status.get(), -1);
            exchange.close();
        });
        target.start();
        // Only the leader has the settings. It is the only voter, so it stays the leader.
        leader = launch(
                "s1",
                "-bootstrap",
                "-hcl",
                "agentless { agent_api = true, external_nodes = true, check_cidrs = [\"127.0.0.1/32\"] }");
        leader.awaitLeader();
        for (String name : List.of("s2", "s3")) {
            launch(name, "-retry-join", leader.lanAddress(), "-hcl", "read_replica = true");
        }
        eventually()
                .untilAsserted(() -> assertThat(values("operator/raft/configuration", "Node"))
                        .hasSize(3));
    }

    @AfterEach
    void stop() {
        servers.values().forEach(TestAgent::close);
        target.stop(0);
    }

    @Test
    void serversShareTheChecksAndTakeOverFromAKilledOne() throws IOException {
        String check = "{\"HTTP\": \"http://127.0.0.1:" + target.getAddress().getPort() + "/\", \"Interval\": \"1s\"}";
        for (int number = 0; number < INSTANCES; number++) {
            put(
                    "agent/service/register",
                    "{\"ID\": \"web" + number + "\", \"Name\": \"web\", \"Check\": " + check + "}");
        }
        put("catalog/register", """
            {"Node": "outside", "Address": "127.0.0.1", "NodeMeta": {"external-node": "true"},
             "Service": {"Service": "web"}, "Check": {"Name": "up", "ServiceID": "web", "Definition": %s}}
            """.formatted(check));
        awaitStatus("passing");

        status.set(500);
        awaitStatus("critical");
        eventually()
                .untilAsserted(() -> assertThat(values("praetor/explain/health?service=web", "ProbedBy"))
                        .containsOnly("s1", "s2", "s3"));
        assertThat(values("praetor/history?kind=check&name=web&limit=1", "Cause"))
                .containsExactly("probe");

        Objects.requireNonNull(servers.get("s2")).kill();
        status.set(200);
        awaitStatus("passing");

        try (ServerSocketChannel forbidden = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.2", 0))) {
            forbidden.configureBlocking(false);
            put("agent/service/register", """
                {"Name": "db", "Check": {"TCP": "127.0.0.2:%d", "Interval": "1s"}}
                """.formatted(forbidden.socket().getLocalPort()));
            eventually()
                    .untilAsserted(
                            () -> assertThat(leader.get("/v1/health/checks/db").body())
                                    .contains("critical", "agentless.check_cidrs"));
            assertThat(forbidden.accept()).isNull();
        }
        assertThat(leader.log()).doesNotContain("background task failed");
    }

    private TestAgent launch(String name, String... more) {
        List<String> flags = new ArrayList<>(List.of(
                "-server", "-node", name, "-data-dir", directory.resolve(name).toString()));
        flags.addAll(List.of(more));
        TestAgent server = TestAgent.launch(Executable.path(), directory, flags);
        servers.put(name, server);
        return server;
    }

    private void put(String path, String body) {
        eventually()
                .untilAsserted(() ->
                        assertThat(leader.put("/v1/" + path, body).statusCode()).isEqualTo(200));
    }

    private void awaitStatus(String expected) {
        eventually()
                .untilAsserted(() -> assertThat(values("health/checks/web", "Status"))
                        .hasSize(INSTANCES + 1)
                        .containsOnly(expected));
    }

    private List<String> values(String path, String field) {
        return Pattern.compile("\"" + field + "\": ?\"([^\"]*)\"")
                .matcher(leader.get("/v1/" + path).body())
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static ConditionFactory eventually() {
        return await().pollDelay(Duration.ZERO);
    }
}
