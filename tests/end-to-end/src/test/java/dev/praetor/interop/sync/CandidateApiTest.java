package dev.praetor.interop.sync;

import static dev.praetor.interop.agent.DefaultDenyAgents.AS_ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.DefaultDenyAgents;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the HTTP API for candidates, also with the Python follower of docs/develop/configuration.md as the canary. */
@Tag("slow")
final class CandidateApiTest {

    private static final String ID = "00000000-0000-4000-8000-00000000000";
    private static final String READ = "/v1/kv/shop/?recurse";

    @TempDir
    private Path directory;

    @Test
    void guidesFollowerTriesCandidatesAndRestartsOnTheStoredVersion() throws IOException {
        try (TestAgent agent = TestAgent.dev(directory, List.of("-hcl=agentless { agent_api = true }"))) {
            agent.put("/v1/kv/shop/settings.json", settings(20));
            await().until(() -> agent.put("/v1/agent/service/register", "{\"Name\": \"other\"}")
                    .headers()
                    .firstValue("X-Praetor-Owner")
                    .isPresent());
            Process follower = startFollower(agent);
            try {
                awaitReport(agent, "applied", "none");
                start(agent, 1, -1);
                awaitReport(agent, "rejected", ID + 1);
                assertThat(agent.delete("/v1/praetor/candidates?id=" + ID + 1).body())
                        .contains("canceled");
                awaitReport(agent, "applied", "none");

                start(agent, 4, "\"30\"");
                awaitReport(agent, "rejected", ID + 4);
                agent.delete("/v1/praetor/candidates?id=" + ID + 4);
                awaitReport(agent, "applied", "none");

                start(agent, 2, 30);
                awaitReport(agent, "applied", ID + 2);
                assertThat(agent.get(READ).body()).contains(encoded(20));
                assertThat(agent.put("/v1/praetor/candidate-store?prefix=shop&id=" + ID + 2, "{" + changes(30) + "}")
                                .body())
                        .contains("\"Changed\": true");
                awaitReport(agent, "applied", "none");
                assertThat(agent.put("/v1/praetor/candidate-renew?id=" + ID + 2, "")
                                .statusCode())
                        .isEqualTo(409);

                start(agent, 3, 40);
                awaitReport(agent, "applied", ID + 3);
                follower.destroyForcibly();
                follower = startFollower(agent);
                await().until(() ->
                        agent.get("/v1/praetor/candidates?ended").body().contains("canary-left"));
                awaitReport(agent, "applied", "none");
            } finally {
                follower.destroyForcibly();
            }
        }
    }

    @Test
    void canaryCannotVouchWhileADeniedTokenHidesItsWarning() throws IOException {
        Path healthy = Files.createFile(directory.resolve("healthy"));
        try (TestAgent agent = DefaultDenyAgents.server(directory, List.of("-enable-script-checks"))) {
            SyncFixture root = SyncFixture.of(agent, directory);
            String nodeToken =
                    root.withRules("node 'server' { policy = 'read' }").token();
            String token = root.withRules("service 'shop' { policy = 'write' }").token();
            String register = "/v1/agent/service/register";
            String service = """
                {"Name": "shop", "Check": {"Args": ["test", "-e", "%s"], "Interval": "1s", "Status": "passing"}}
                """.formatted(healthy);
            String reports = "/v1/praetor/config-reports";
            String report = """
                {"ServiceID": "shop", "Prefix": "shop/", "Index": 1, "Status": "applied", "Candidate": "%s1"}
                """.formatted(ID);
            root.request("/v1/agent/token/agent", "{\"Token\": \"" + nodeToken + "\"}");
            agent.put(register + "?token=" + token, service);
            root.request(reports, report);
            root.run("acl", "policy", "delete", "-name=of-" + token).assertSuccess();

            Files.delete(healthy);
            await().until(() -> agent.get("/v1/agent/checks" + AS_ROOT).body().contains("\"warning\""));

            HttpResponse<String> response = agent.put(reports + AS_ROOT, report);
            assertThat(response.statusCode()).isEqualTo(503);
            assertThat(response.body()).contains("has a warning that is not in the catalog");

            root.request(register, service);
            await().untilAsserted(() -> root.request(reports, report));
            assertThat(agent.get(reports + AS_ROOT).body()).contains("\"Health\": \"warning\"");
        }
    }

    private Process startFollower(TestAgent agent) throws IOException {
        String program =
                GuideJobTest.fromGuide("(?s)file=shop.py\n(.*?)```").replace("http://127.0.0.1:8500", agent.url());
        ProcessBuilder builder = new ProcessBuilder("python3", "-c", program)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("follower.log").toFile());
        builder.environment().put("CONSUL_HTTP_TOKEN", "");
        return builder.start();
    }

    private void start(TestAgent agent, int number, Object poolSize) {
        HttpResponse<String> response =
                agent.put("/v1/praetor/candidates?prefix=shop&id=" + ID + number, """
                    {%s, "Canaries": [{"Node": "agentless", "ServiceID": "shop-1"}]}
                    """.formatted(changes(poolSize)));
        assertThat(response.body()).contains("\"State\": \"active\"", "shop/settings.json");
    }

    private void awaitReport(TestAgent agent, String status, String candidate) {
        await().failFast(() ->
                        assertThat(directory.resolve("follower.log")).content().isEmpty())
                .untilAsserted(() -> assertThat(
                                agent.get("/v1/praetor/config-reports").body())
                        .contains("\"Status\": \"" + status, "\"Candidate\": \"" + candidate, "\"Pending\": false"));
    }

    private static String changes(Object poolSize) {
        return "\"Set\": [{\"Key\": \"shop/settings.json\", \"Value\": \"" + encoded(poolSize) + "\"}]";
    }

    private static String encoded(Object poolSize) {
        return Base64.getEncoder().encodeToString(settings(poolSize).getBytes(StandardCharsets.UTF_8));
    }

    private static String settings(Object poolSize) {
        return "{\"pool-size\": " + poolSize + "}";
    }
}
