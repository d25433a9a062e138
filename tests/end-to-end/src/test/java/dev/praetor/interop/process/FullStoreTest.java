package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.TestAgent;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fills servers that have a small heap. */
@Tag("slow")
final class FullStoreTest {

    private static final String LARGE = "x".repeat(400_000);
    private static final String SERVICE = """
        {"Name": "%s", "Tags": ["%s"], "Check": {"TTL": "1h", "Status": "passing"}}\
        """;

    @TempDir
    private Path directory;

    @Test
    void rejectsGrowthKeepsServingAndRecovers() {
        try (TestAgent server = start()) {
            server.put("/v1/agent/service/register", SERVICE.formatted("web", "v1"));
            server.put("/v1/agent/service/register", SERVICE.formatted("db", "v1"));
            await().until(() -> server.get("/v1/health/checks/db").body().contains("passing"));
            fill(server);

            assertThat(server.get("/v1/praetor/doctor").body()).contains("\"ID\":\"store\",\"Level\":\"fail\"");
            assertThat(server.get("/v1/snapshot").statusCode()).isEqualTo(200);

            // The rejected definition must hold back neither its own check nor another.
            server.put("/v1/agent/service/register", SERVICE.formatted("web", LARGE));
            for (String service : List.of("web", "db")) {
                server.put("/v1/agent/check/fail/service:" + service + "?note=down", "");
                await().until(() ->
                        server.get("/v1/health/checks/" + service).body().contains("critical"));
            }
            assertThat(server.get("/v1/catalog/service/web").body()).contains("\"v1\"");
            fillLocalState(server);
            server.kill();
        }
        try (TestAgent server = start()) {
            await().until(() -> server.get("/v1/kv/data/0?raw").body().equals(LARGE));
            assertThat(server.put("/v1/kv/more", LARGE + "x".repeat(100_000)).statusCode())
                    .isEqualTo(507);

            assertThat(server.delete("/v1/kv/data/?recurse").statusCode()).isEqualTo(200);
            assertThat(server.put("/v1/kv/more", LARGE).statusCode()).isEqualTo(200);
            server.put("/v1/agent/check/pass/service:db", "");
            await().until(() -> server.get("/v1/catalog/service/web").body().contains(LARGE));
        }
    }

    @Test
    void historyInMemoryLeavesRoomForTheData() {
        try (TestAgent agent = TestAgent.withHeap("80m", directory, List.of("-dev"))) {
            String value = "x".repeat(200_000);
            for (int round = 0; round < 200; round++) {
                String version = round + value;
                String node = """
                    {"Node": "n", "Address": "127.0.0.1", "Service": {"Service": "web", "Tags": ["%s"]}}
                    """.formatted(version);
                String entry = """
                    {"Kind": "proxy-defaults", "Name": "global", "Config": {"text": "%s"}}
                    """.formatted(version);
                assertThat(List.of(
                                agent.put("/v1/kv/data/" + round % 80, version),
                                agent.put("/v1/catalog/register", node),
                                agent.put("/v1/config", entry)))
                        .extracting(HttpResponse::statusCode)
                        .containsOnly(200);
            }

            assertThat(agent.get("/v1/kv/data/39?raw").body()).isEqualTo(199 + value);
        }
    }

    private static void fill(TestAgent server) {
        int keys = 0;
        HttpResponse<String> response;
        do {
            response = server.put("/v1/kv/data/" + keys++, LARGE);
        } while (response.statusCode() == 200);
        assertThat(response.statusCode()).isEqualTo(507);
        assertThat(response.body()).contains("State store quota exceeded", "quota of 49 MiB", "-Xmx");
        assertThat(keys).isBetween(125, 129);
    }

    private static void fillLocalState(TestAgent server) {
        String check = "{\"Name\": \"c%d\", \"TTL\": \"1h\", \"Notes\": \"%s\"}";
        int checks = 0;
        while (server.put("/v1/agent/check/register", check.formatted(checks, LARGE))
                        .statusCode()
                == 200) {
            checks++;
        }
        assertThat(server.put("/v1/agent/service/register", SERVICE.formatted("new", LARGE))
                        .body())
                .contains("services and checks would exceed the limit");
        assertThat(server.put("/v1/agent/service/register", SERVICE.formatted("web", LARGE))
                        .statusCode())
                .isEqualTo(200);

        server.put("/v1/agent/check/deregister/c0", "");
        assertThat(server.put("/v1/agent/check/register", check.formatted(checks, LARGE))
                        .statusCode())
                .isEqualTo(200);
    }

    private TestAgent start() {
        return TestAgent.withHeap(
                "128m", directory, List.of("-server", "-bootstrap", "-data-dir=" + directory.resolve("data")));
    }
}
