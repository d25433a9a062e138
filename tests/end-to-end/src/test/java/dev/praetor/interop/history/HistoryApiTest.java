package dev.praetor.interop.history;

import static dev.praetor.interop.agent.DefaultDenyAgents.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.DefaultDenyAgents;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The history endpoints and past reads over HTTP, on a server and through a client agent. */
@Tag("slow")
final class HistoryApiTest {

    private static final List<String> READS = List.of(
            "kv/app/a?",
            "kv/app/a?raw&",
            "kv/app?recurse&",
            "kv/?keys&separator=/&",
            "catalog/nodes?filter=Node==n1&",
            "catalog/services?",
            "catalog/service/web?",
            "catalog/node/n1?",
            "health/service/web?",
            "health/service/web?passing&",
            "health/checks/web?",
            "health/node/n1?",
            "health/state/critical?",
            "config/service-defaults?",
            "config/service-defaults/web?");

    private static final String TOKEN = "token=" + ROOT;

    @TempDir
    private Path directory;

    @Test
    void servesHistoryThroughAClientAgent() throws IOException, InterruptedException {
        Path data = Files.createDirectories(directory.resolve("client"));
        try (TestAgent server = DefaultDenyAgents.server(directory);
                TestAgent client = DefaultDenyAgents.client(null, directory, data, server)) {
            Map<String, List<String>> recorded = new LinkedHashMap<>();
            for (int round = 0; round < 4; round++) {
                write(client, round);
                recorded.put(
                        header(get(client, "praetor/history?"), "X-Consul-Index"),
                        READS.stream().map(read -> summary(get(client, read))).toList());
            }
            recorded.forEach((index, expected) -> {
                for (TestAgent agent : List.of(server, client)) {
                    List<HttpResponse<String>> past = READS.stream()
                            .map(read -> get(agent, read + "at=" + index + "&"))
                            .toList();
                    assertThat(past).map(HistoryApiTest::summary).isEqualTo(expected);
                    assertThat(past)
                            .allMatch(
                                    response -> header(response, "X-Praetor-At").equals(index));
                }
            });
            assertRejectsInvalidRequests(client);
            assertRollsBackAndErases(client, recorded.keySet().iterator().next());
            deleteFromOtherAddress(client, "/v1/kv/app/a?" + TOKEN);
            assertThat(compact(get(server, "praetor/history?kind=key&limit=1&")))
                    .contains("\"Address\":\"127.0.0.9\",\"Node\":\"client\"");

            byte[] snapshot = sendFromOtherAddress(client, "GET", "/v1/snapshot?" + TOKEN, new byte[0]);
            sendFromOtherAddress(client, "PUT", "/v1/snapshot?" + TOKEN, snapshot);
            assertThat(compact(get(server, "praetor/history?kind=restore&")))
                    .contains("\"Address\":\"127.0.0.9\",\"Node\":\"client\"");
        }
    }

    private static void write(TestAgent agent, int round) {
        if (round == 2) {
            agent.delete("/v1/kv/app?recurse&" + TOKEN);
            agent.put("/v1/catalog/deregister?" + TOKEN, "{\"Node\": \"n1\"}");
            agent.delete("/v1/config/service-defaults/web?" + TOKEN);
            return;
        }
        agent.put("/v1/kv/app/a?" + TOKEN, "value " + round);
        agent.put("/v1/kv/app/" + round + "?" + TOKEN, "");
        agent.put("/v1/catalog/register?" + TOKEN, """
            {"Node": "n1", "Address": "10.0.0.%d", "Service": {"Service": "web", "Tags": ["v%d"]},
             "Check": {"Name": "c", "ServiceID": "web", "Status": "%s"}}
            """.formatted(round, round, round == 1 ? "critical" : "passing"));
        agent.put(
                "/v1/config?" + TOKEN,
                "{\"Kind\": \"service-defaults\", \"Name\": \"web\", \"Meta\": {\"round\": \"" + round + "\"}}");
    }

    private static void assertRejectsInvalidRequests(TestAgent agent) {
        for (String request : List.of(
                "kv/app/a?at=yesterday&",
                "kv/app/a?at=&",
                "kv/app/a?at=99999&",
                "kv/app/a?at=-1m&",
                "kv/app/a?at=2999-01-01T00:00:00Z&",
                "kv/app/a?at=1&index=1&",
                "health/service/web?at=1&cached&",
                "praetor/history?kind=keys&",
                "praetor/history?diff&",
                "praetor/history?limit=0&",
                "praetor/history?limit=10001&",
                "praetor/history?after=x&",
                "praetor/history?name=a&prefix=b&")) {
            assertThat(get(agent, request).statusCode()).as(request).isEqualTo(400);
        }
        for (String query :
                List.of("kind=key&to=0s", "kind=key&name=a", "kind=node&name=a&to=0s", "kind=key&name=a&to=0s&cas=x")) {
            assertThat(agent.put("/v1/praetor/rollback?" + query + "&" + TOKEN, "")
                            .statusCode())
                    .as(query)
                    .isEqualTo(400);
        }
    }

    private static void assertRollsBackAndErases(TestAgent agent, String first) {
        assertThat(agent.put(
                                "/v1/praetor/rollback?kind=key&prefix=app/&to=" + first + "&cas=" + first + "&" + TOKEN,
                                "")
                        .statusCode())
                .isEqualTo(409);
        HttpResponse<String> rollback =
                agent.put("/v1/praetor/rollback?kind=key&prefix=app/&to=" + first + "&" + TOKEN, "");
        assertThat(compact(rollback))
                .isEqualTo("{\"Index\":" + header(rollback, "X-Praetor-Index") + ",\"Changed\":3}");
        assertThat(get(agent, "kv/app/a?raw&").body()).isEqualTo("value 0");

        HttpResponse<String> newest = get(agent, "praetor/history?name=app/a&limit=1&");
        assertThat(compact(newest))
                .contains(
                        "\"Op\":\"update\",\"Author\":{\"Cause\":\"rollback\"",
                        "\"Address\":\"127.0.0.1\"",
                        "\"Value\":\"dmFsdWUgMA==\"");
        assertThat(compact(get(
                        agent, "praetor/history?name=app/a&limit=1&after=" + header(newest, "X-Praetor-Next") + "&")))
                .contains("\"Op\":\"create\"");
        assertThat(get(agent, "praetor/history?kind=token&").body())
                .contains("AccessorID")
                .doesNotContain(ROOT);
        assertThat(compact(agent.get("/v1/praetor/history"))).isEqualTo("[]");

        assertThat(agent.delete("/v1/praetor/history?kind=key&name=app/a&" + TOKEN)
                        .statusCode())
                .isEqualTo(200);
        HttpResponse<String> erased = get(agent, "kv/app/a?at=" + first + "&");
        assertThat(erased.statusCode()).isEqualTo(410);
        assertThat(Long.parseLong(header(erased, "X-Praetor-Oldest"))).isGreaterThan(Long.parseLong(first));
    }

    @Test
    void servesAnotherDatacenterAndRecordsTheAddressOfTheHttpClient() throws IOException, InterruptedException {
        try (TestAgent first = TestAgent.dev(directory);
                TestAgent second = TestAgent.start(
                        directory,
                        List.of("-dev", "-datacenter", "dc2", "-node", "far", "-retry-join-wan", first.wanAddress()))) {
            Awaitility.await().until(() -> second.put("/v1/kv/k?dc=dc1", "1").statusCode() == 200);
            String index = header(second.get("/v1/kv/k?dc=dc1"), "X-Consul-Index");
            deleteFromOtherAddress(second, "/v1/kv/k?dc=dc1");
            assertThat(compact(second.get("/v1/praetor/history?dc=dc1&kind=key&limit=1")))
                    .contains("\"Op\":\"delete\"", "\"Address\":\"127.0.0.9\",\"Node\":\"far\"");
            assertThat(second.get("/v1/kv/k?raw&dc=dc1&at=" + index).body()).isEqualTo("1");
            assertThat(second.put("/v1/praetor/rollback?dc=dc1&kind=key&name=k&to=" + index, "")
                            .statusCode())
                    .isEqualTo(200);
            assertThat(first.get("/v1/kv/k?raw").body()).isEqualTo("1");
            assertThat(second.delete("/v1/praetor/history?dc=dc1&kind=key&name=k")
                            .statusCode())
                    .isEqualTo(200);
            assertThat(second.get("/v1/kv/k?dc=dc1&at=" + index).statusCode()).isEqualTo(410);
            assertThat(compact(second.get("/v1/praetor/history?kind=key"))).isEqualTo("[]");
        }
    }

    private static void deleteFromOtherAddress(TestAgent agent, String path) throws IOException, InterruptedException {
        sendFromOtherAddress(agent, "DELETE", path, new byte[0]);
    }

    /** Agents reach each other on 127.0.0.1, so a server can learn this client's address only from the agent. */
    private static byte[] sendFromOtherAddress(TestAgent agent, String method, String path, byte[] body)
            throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newBuilder()
                .localAddress(InetAddress.ofLiteral("127.0.0.9"))
                .build()) {
            return http.send(
                            HttpRequest.newBuilder(URI.create(agent.url() + path))
                                    .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
                                    .build(),
                            HttpResponse.BodyHandlers.ofByteArray())
                    .body();
        }
    }

    private static HttpResponse<String> get(TestAgent agent, String pathAndQuery) {
        return agent.get("/v1/" + pathAndQuery + TOKEN);
    }

    private static String header(HttpResponse<String> response, String name) {
        return response.headers().firstValue(name).orElse("");
    }

    /** Dev agents indent their responses. */
    private static String compact(HttpResponse<String> response) {
        return response.body().replaceAll("\\s", "");
    }

    private static String summary(HttpResponse<String> response) {
        return response.statusCode() + " " + compact(response);
    }
}
