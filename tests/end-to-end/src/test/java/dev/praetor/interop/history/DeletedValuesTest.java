package dev.praetor.interop.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which tokens can read the values that the history keeps. */
final class DeletedValuesTest {
    private static final String SECRET = "hunter2|aHVudGVyMg";
    private static final String RULES =
            "key_prefix \\\"\\\" { policy = \\\"%1$s\\\" } node_prefix \\\"\\\" { policy = \\\"%1$s\\\" }"
                    + " service_prefix \\\"\\\" { policy = \\\"%1$s\\\" }";

    @TempDir
    private Path directory;

    @Test
    void aValueIsHiddenFromReadersWhosePermissionsAreNewer() {
        try (TestAgent agent = TestAgent.launch(
                Executable.path(),
                directory,
                List.of(
                        "-dev",
                        "-hcl=acl { enabled = true, default_policy = \"deny\", tokens { initial_management = \"root\""
                                + " } }"))) {
            Awaitility.await()
                    .ignoreExceptions()
                    .until(() -> agent.get("/v1/acl/tokens?token=root").statusCode() == 200);
            put(agent, "acl/policy", "{\"Name\": \"read\", \"Rules\": \"" + RULES.formatted("read") + "\"}");
            put(agent, "acl/policy", "{\"Name\": \"write\", \"Rules\": \"" + RULES.formatted("write") + "\"}");
            String early = token(agent, "read");
            String start = index(agent);
            write(agent, "hunter2");
            String at = index(agent);
            write(agent, "current");
            List<String> pastReads = Stream.of(
                            "kv/db", "catalog/node/n1", "health/checks/db", "config/service-defaults/db")
                    .map(path -> "/v1/" + path + "?at=" + at)
                    .toList();
            List<String> listings = Stream.of("key", "node", "service", "check", "config")
                    .flatMap(kind -> Stream.of("&since=" + start, "&diff&since=" + at)
                            .map(range -> "/v1/praetor/history?kind=" + kind + range))
                    .toList();
            String late = token(agent, "read");

            for (String token : List.of(early, token(agent, "write"), token(agent, "builtin/global-read-only"))) {
                assertThat(Stream.concat(pastReads.stream(), listings.stream()))
                        .allSatisfy(path -> assertThat(
                                        agent.get(path + "&token=" + token).body())
                                .containsPattern(SECRET));
            }
            assertThat(pastReads)
                    .allSatisfy(path -> assertThat(
                                    agent.get(path + "&token=" + late).body())
                            .contains("before the token's permissions last changed"));
            assertThat(listings)
                    .allSatisfy(path -> assertThat(
                                    agent.get(path + "&token=" + late).body())
                            .containsPattern("current|Y3VycmVudA")
                            .doesNotContainPattern(SECRET));

            String now = index(agent);
            write(agent, "next");
            assertThat(agent.get("/v1/kv/db?raw&at=" + now + "&token=" + late).body())
                    .isEqualTo("current");
        }
    }

    private static void write(TestAgent agent, String value) {
        put(agent, "kv/db", value);
        put(
                agent,
                "config",
                "{\"Kind\": \"service-defaults\", \"Name\": \"db\", \"Meta\": {\"a\": \"" + value + "\"}}");
        put(agent, "catalog/register", """
            {"Node": "n1", "Address": "127.0.0.1", "NodeMeta": {"a": "%1$s"},
             "Service": {"Service": "db", "Tags": ["%1$s"], "Meta": {"a": "%1$s"}},
             "Check": {"Name": "db", "ServiceID": "db", "Notes": "%1$s", "Output": "%1$s"}}
            """.formatted(value));
    }

    /** Returns the index of a new write. */
    private static String index(TestAgent agent) {
        put(agent, "kv/clock", UUID.randomUUID().toString());
        return agent.get("/v1/kv/clock?token=root")
                .headers()
                .firstValue("X-Consul-Index")
                .orElseThrow();
    }

    private static String token(TestAgent agent, String policy) {
        String secret = UUID.randomUUID().toString();
        put(agent, "acl/token", "{\"SecretID\": \"" + secret + "\", \"Policies\": [{\"Name\": \"" + policy + "\"}]}");
        return secret;
    }

    private static void put(TestAgent agent, String path, String body) {
        HttpResponse<String> response = agent.put("/v1/" + path + "?token=root", body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }
}
