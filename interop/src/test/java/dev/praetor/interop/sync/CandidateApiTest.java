package dev.praetor.interop.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.EnrolledCluster;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the HTTP API for candidates with the Python follower of docs/develop/configuration.md as the canary. */
@Tag("slow")
final class CandidateApiTest {

    private static final String ID = "00000000-0000-4000-8000-00000000000";
    private static final String SETTINGS = "agentless { agent_api = true }\nperformance { rpc_hold_timeout = \"1s\" }";
    private static final String READ = "/v1/kv/shop/?recurse&stale";

    @TempDir
    private Path directory;

    private String token = "";

    @Test
    void guidesFollowerTriesCandidatesAndLosesThemWithTheLeader() throws IOException {
        try (EnrolledCluster cluster = new EnrolledCluster(directory)) {
            cluster.init(SETTINGS);
            cluster.join("s2", true, SETTINGS);
            TestAgent agent = cluster.agent("s2");
            String secret = cluster.token(
                    "key_prefix \"shop/\" { policy = \"write\" } service \"shop\" { policy = \"write\" }");
            token = "&token=" + secret;
            await().until(() -> agent.put("/v1/kv/shop/settings.json?" + token, settings(20))
                            .statusCode()
                    == 200);
            Process follower = startFollower(agent, secret);
            try {
                awaitReport(agent, "applied", "none");
                start(agent, 1, -1);
                awaitReport(agent, "rejected", ID + 1);
                assertThat(agent.delete("/v1/praetor/candidates?id=" + ID + 1 + token)
                                .body())
                        .contains("canceled");
                awaitReport(agent, "applied", "none");

                start(agent, 2, 30);
                awaitReport(agent, "applied", ID + 2);
                assertThat(agent.get(READ + token).body()).contains(encoded(20));
                assertThat(agent.put(
                                        "/v1/praetor/candidate-store?prefix=shop&id=" + ID + 2 + token,
                                        "{" + changes(30) + "}")
                                .body())
                        .contains("\"Changed\":true");
                awaitReport(agent, "applied", "none");
                assertThat(agent.put("/v1/praetor/candidate-renew?id=" + ID + 2 + token, "")
                                .statusCode())
                        .isEqualTo(409);

                start(agent, 3, 40);
                String asCanary = READ + "&service-id=shop-1" + token;
                await().until(() -> agent.get(asCanary).body().contains(encoded(40)));
                cluster.agent(EnrolledCluster.FIRST).kill();
                await().until(() -> agent.get(asCanary).statusCode() >= 500);
                assertThat(agent.get(READ + token).body()).contains(encoded(30));
                await().until(() -> !follower.isAlive());
            } finally {
                follower.destroyForcibly();
            }
        }
    }

    private Process startFollower(TestAgent agent, String secret) throws IOException {
        String program =
                GuideJobTest.fromGuide("(?s)file=shop.py\n(.*?)```").replace("http://127.0.0.1:8500", agent.url());
        ProcessBuilder builder = new ProcessBuilder("python3", "-c", program)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("follower.log").toFile());
        builder.environment().put("CONSUL_HTTP_TOKEN", secret);
        return builder.start();
    }

    private void start(TestAgent agent, int number, int poolSize) {
        HttpResponse<String> response = agent.put(
                "/v1/praetor/candidates?prefix=shop&id=" + ID + number + token, """
                    {%s, "Canaries": [{"Node": "agentless", "ServiceID": "shop-1"}]}
                    """.formatted(changes(poolSize)));
        assertThat(response.body()).contains("\"State\":\"active\"", "\"Keys\":[\"shop/settings.json\"]");
    }

    private void awaitReport(TestAgent agent, String status, String candidate) {
        await().failFast(() ->
                        assertThat(directory.resolve("follower.log")).content().isEmpty())
                .untilAsserted(() -> assertThat(
                                agent.get("/v1/praetor/config-reports?" + token).body())
                        .contains("\"Status\":\"" + status, "\"Candidate\":\"" + candidate, "\"Pending\":false"));
    }

    private static String changes(int poolSize) {
        return "\"Set\": [{\"Key\": \"shop/settings.json\", \"Value\": \"" + encoded(poolSize) + "\"}]";
    }

    private static String encoded(int poolSize) {
        return Base64.getEncoder().encodeToString(settings(poolSize).getBytes(StandardCharsets.UTF_8));
    }

    private static String settings(int poolSize) {
        return "{\"pool-size\": " + poolSize + "}";
    }
}
