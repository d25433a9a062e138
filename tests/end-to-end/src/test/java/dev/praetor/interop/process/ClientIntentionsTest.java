package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that Praetor and Consul client agents can write and read intentions through a server (wire-rpc.md section 5).
 * The Consul cases need {@code CONSUL_BINARY}.
 */
@Tag("slow")
final class ClientIntentionsTest {

    /** The implementations of the client agent and the server, in that order. */
    enum Pair {
        CONSUL_AND_OURS,
        OURS_AND_OURS,
        OURS_AND_CONSUL
    }

    private static final String ALL = "/v1/connect/intentions";
    private static final Pattern ID = Pattern.compile("\"ID\": ?\"([^\"]+)\"");

    @TempDir
    private Path directory;

    private TestAgent client(Pair pair, TestAgent server) throws IOException {
        Path data = Files.createDirectories(directory.resolve("client"));
        List<String> flags =
                List.of("-node", "client", "-data-dir", data.toString(), "-retry-join", server.lanAddress());
        return pair == Pair.CONSUL_AND_OURS
                ? TestAgent.start(RealConsul.require(), directory, flags)
                : TestAgent.start(Executable.path(), directory, flags);
    }

    /** Asserts that the client agent and the server return the same response. */
    private static void assertSameResponse(TestAgent client, TestAgent server, String path) {
        String body = client.get(path).body();
        assertThat(body.replaceAll("\\s", "")).isEqualTo(server.get(path).body().replaceAll("\\s", ""));
        assertThat(body).as(path).contains("\"SourceName\"");
    }

    @Tag("consul")
    @ParameterizedTest
    @EnumSource
    void clientsWriteAndReadThroughAServer(Pair pair) throws IOException {
        List<String> flags = List.of("-dev", "-node", "server");
        try (TestAgent server = pair == Pair.OURS_AND_CONSUL
                        ? TestAgent.start(RealConsul.require(), directory, flags)
                        : TestAgent.start(directory, flags);
                TestAgent client = client(pair, server)) {
            Awaitility.await()
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> client.get(ALL).statusCode() == 200);
            client.put("/v1/config", "{\"Kind\": \"service-defaults\", \"Name\": \"api\", \"Protocol\": \"http\"}");
            String toApi = ALL + "/exact?source=web&destination=api";
            assertThat(client.put(
                                    toApi,
                                    "{\"Permissions\": [{\"Action\": \"deny\", \"HTTP\": {\"PathPrefix\": \"/a\"}}]}")
                            .body()
                            .strip())
                    .isEqualTo("true");
            String created = client.post(
                            ALL,
                            "{\"SourceName\": \"web\", \"DestinationName\": \"db\", \"Action\": \"deny\","
                                    + " \"Meta\": {\"a\": \"b\"}}")
                    .body();
            Matcher id = ID.matcher(created);
            assertThat(id.find()).as(created).isTrue();
            for (String path : List.of(
                    ALL,
                    toApi,
                    ALL + "/" + id.group(1),
                    ALL + "/match?by=source&name=web&name=other",
                    ALL + "/match?by=destination&name=db&cached")) {
                assertSameResponse(client, server, path);
            }
            assertThat(client.get(ALL + "/check?source=web&destination=db").body())
                    .contains("false");
            assertThat(client.get(ALL + "/check?source=web&destination=other").body())
                    .contains("true");
            assertThat(client.delete(ALL + "/" + id.group(1)).statusCode()).isEqualTo(200);
            assertThat(client.delete(toApi).statusCode()).isEqualTo(200);
            assertThat(server.get(ALL).body().strip()).isEqualTo("[]");
            assertThat(client.get(toApi).statusCode()).isEqualTo(404);
        }
    }
}
