package dev.praetor.interop.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a health explanation names the failing check, the time it began to fail and a remedy. */
@Tag("slow")
final class ExplainHealthTest {

    private static final Pattern SINCE = Pattern.compile("\"Since\":\"(2[^\"]+Z)\"");

    @TempDir
    private Path directory;

    private TestAgent server() throws IOException {
        Path data = Files.createDirectories(directory.resolve("server"));
        return TestAgent.start(
                directory, List.of("-node", "server", "-server", "-bootstrap", "-data-dir", data.toString()));
    }

    private TestAgent client(TestAgent server) throws IOException {
        Path data = Files.createDirectories(directory.resolve("client"));
        return TestAgent.start(
                directory,
                List.of(
                        "-node",
                        "client",
                        "-data-dir",
                        data.toString(),
                        "-retry-join",
                        server.lanAddress(),
                        "-hcl",
                        "check_update_interval = \"0s\""));
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(100));
    }

    private static String explain(TestAgent agent, String query) {
        return agent.get("/v1/praetor/explain/health?" + query).body();
    }

    private static String since(String explanation) {
        Matcher since = SINCE.matcher(explanation);
        assertThat(since.find()).as(explanation).isTrue();
        return since.group(1);
    }

    @Test
    void reportsTheFailingCheckItsAgeAndARemedy() throws IOException {
        String since;
        try (TestAgent server = server();
                TestAgent client = client(server)) {
            client.put("/v1/agent/service/register", "{\"Name\": \"web\", \"Check\": {\"TTL\": \"10m\"}}");
            await().until(() -> explain(server, "service=web").contains("\"service:web\""));
            String first = explain(client, "service=web");
            since = since(first);
            assertThat(first).contains("\"ttl\"", "PUT /v1/agent/check/pass/service:web to the agent on node client");
            client.put("/v1/agent/check/fail/service:web?note=still", "");
            await().until(() -> explain(server, "service=web").contains("still"));
            assertThat(since(explain(server, "service=web"))).isEqualTo(since);

            client.kill();
            await().until(() -> explain(server, "node=client").contains("\"serfHealth\""));
            assertThat(explain(server, "node=client"))
                    .contains("Check that it is running", "See the node's serfHealth check first");
            assertThat(server.terminate()).isNotNegative();
        }
        try (TestAgent restarted = server()) {
            assertThat(since(explain(restarted, "node=client&id=web&stale"))).isNotNull();
            assertThat(explain(restarted, "service=web")).contains(since);
            assertThat(restarted.get("/v1/praetor/explain/health").statusCode()).isEqualTo(400);
        }
    }
}
