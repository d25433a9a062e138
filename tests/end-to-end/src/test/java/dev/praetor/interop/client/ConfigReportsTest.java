package dev.praetor.interop.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.ConfigReport;
import dev.praetor.client.ConfigReport.Status;
import dev.praetor.client.ConfigReporter;
import dev.praetor.client.Configuration;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.Service;
import dev.praetor.client.Watch;
import dev.praetor.interop.agent.EnrolledCluster;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests config reports over HTTP and through the Java client. */
@Tag("slow")
@Tag("soak")
final class ConfigReportsTest {

    private static final String PATH = "/v1/praetor/config-reports";
    private static final String TELEMETRY = "telemetry { prometheus_retention_time = \"1h\" }";
    private static final String SHOP_RULES =
            "service \"shop\" { policy = \"write\" } key_prefix \"config/shop/\" { policy = \"read\" }";

    public record Pool(int size) {
        public Pool {
            if (size < 1) {
                throw new IllegalArgumentException("size must be at least 1, not " + size);
            }
        }
    }

    @TempDir
    private Path directory;

    private static String report(String id, long index, String status) {
        return """
            {"ServiceID": "%s", "Prefix": "config/shop/", "Index": %d, "Status": "%s"}
            """.formatted(id, index, status);
    }

    private static long index(HttpResponse<String> response) {
        return Long.parseLong(response.headers().firstValue("X-Consul-Index").orElseThrow());
    }

    private static void assertError(HttpResponse<String> response, int status, String message) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.body()).contains(message);
    }

    private static void awaitReport(Configuration configuration, Status status, String reason) {
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(configuration.reports())
                        .extracting(ConfigReport::status, ConfigReport::reason, ConfigReport::pending)
                        .containsExactly(tuple(status, reason, false)));
    }

    @Test
    void bindingsReportThroughAClientAgentAndReportsSurviveTheLeader() throws IOException {
        try (EnrolledCluster cluster = new EnrolledCluster(directory)) {
            cluster.init(TELEMETRY);
            cluster.join("s2", true, TELEMETRY);
            cluster.join("s3", true, TELEMETRY);
            cluster.join("app", false, "");
            String root =
                    Files.readString(cluster.file("s1", "management.token")).strip();
            String url = cluster.agent("app").url();
            try (PraetorClient admin =
                            PraetorClient.builder().addresses(url).token(root).build();
                    PraetorClient shop = PraetorClient.builder()
                            .addresses(url)
                            .token(cluster.token(SHOP_RULES))
                            .build()) {
                Configuration observed = admin.configuration("config/shop");
                Configuration own = shop.configuration("config/shop").reportingAs("shop-1");
                Watch<Pool> pool = own.bind("pool", new Pool(4)).onProblem(problem -> {});
                Watch<Integer> limit = own.watch("limit", 100).onProblem(problem -> {});
                assertThat(pool.current().size()).isEqualTo(4);
                shop.services().register(Service.named("shop").id("shop-1").port(80));
                awaitReport(observed, Status.APPLIED, "");

                admin.keys().put("config/shop/limit", "hunter2");
                await().untilAsserted(() -> assertThat(observed.reports())
                        .singleElement()
                        .satisfies(report -> {
                            assertThat(report.status()).isEqualTo(Status.REJECTED);
                            assertThat(report.reason())
                                    .startsWith("config/shop/limit: expected")
                                    .doesNotContain("hunter2");
                        }));
                limit.close();
                awaitReport(observed, Status.APPLIED, "");

                admin.keys().put("config/shop/pool/size", "-77");
                String reason = "config/shop/pool: Pool rejected the value";
                awaitReport(observed, Status.REJECTED, reason);
                assertThat(cluster.run("kv", "status", "config/shop"))
                        .containsPattern("shop +shop-1 +app +passing .* rejected +" + reason);
                assertMetricsFollowPermissions(cluster);

                await().until(() -> cluster.get("operator/autopilot/state").contains("\"FailureTolerance\":1"));
                long stored = index(cluster.agent("app").get(PATH + "?token=" + root));
                cluster.agent("s1").kill();
                awaitReport(observed, Status.REJECTED, reason);
                cluster.start("s1");
                assertThat(cluster.get("praetor/config-reports?stale")).contains(reason, "\"ModifyIndex\":" + stored);

                admin.keys().delete("config/shop/pool/size");
                awaitReport(observed, Status.APPLIED, "");
                pool.close();
                await().untilAsserted(() -> assertThat(observed.reports()).isEmpty());
            }
        }
    }

    private static void assertMetricsFollowPermissions(EnrolledCluster cluster) {
        String agentRead = "agent_prefix \"\" { policy = \"read\" } ";
        String reader = cluster.token(agentRead + "service \"shop\" { policy = \"read\" }");
        String outsider = cluster.token(agentRead);
        for (String path : List.of("/v1/agent/metrics?token=", "/v1/agent/metrics?format=prometheus&token=")) {
            await().untilAsserted(() -> assertThat(Stream.of("s1", "s2", "s3"))
                    .filteredOn(server ->
                            cluster.agent(server).get(path + reader).body().contains("config_rejected"))
                    .singleElement()
                    .satisfies(leader -> assertThat(
                                    cluster.agent(leader).get(path + outsider).body())
                            .contains("isLeader")
                            .doesNotContain("\"shop\"")));
        }
    }

    @Test
    void failedListenerRejectsAValueAndTheLastKnownDataOmitsIt() {
        Path saved = directory.resolve("saved");
        try (TestAgent agent = TestAgent.dev(directory, List.of());
                PraetorClient client = PraetorClient.builder()
                        .addresses(agent.url())
                        .lastKnown(saved)
                        .build()) {
            agent.put("/v1/agent/service/register", "{\"Name\": \"shop\"}");
            agent.put("/v1/kv/app/zone", "UTC");
            Configuration own = client.configuration("app").reportingAs("shop");
            List<String> seen = new CopyOnWriteArrayList<>();
            Watch<String> zone = own.watch("zone", "").onChange(value -> {
                seen.add(value);
                if (value.equals("hunter2")) {
                    throw new IllegalArgumentException(value);
                }
            });
            await().until(() -> !seen.isEmpty());
            awaitReport(own, Status.APPLIED, "");

            agent.put("/v1/kv/app/zone", "hunter2");
            awaitReport(own, Status.REJECTED, "app/zone: a listener failed; see the application's log");
            assertThat(zone.current()).isEqualTo("UTC");
            assertThat(seen).containsExactly("UTC", "hunter2", "UTC");
            // Another watch causes a write of the file that follows the rejection.
            assertThat(client.keys().watch("marker").current()).isEmpty();
            Path file = saved.resolve("praetor-last-known.json");
            await().untilAsserted(() -> assertThat(file).content().contains("marker", base64("UTC")));

            agent.put("/v1/kv/app/zone", "CET");
            awaitReport(own, Status.APPLIED, "");
            await().untilAsserted(() -> assertThat(file).content().contains(base64("CET")));
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void storesOnlyValidNewsAndLeavesOtherResultsAlone() {
        try (TestAgent agent = TestAgent.dev(directory, List.of("-hcl=" + TELEMETRY));
                PraetorClient client =
                        PraetorClient.builder().addresses(agent.url()).build()) {
            agent.put("/v1/agent/service/register", "{\"Name\": \"shop\"}");
            agent.put("/v1/kv/config/shop/a", "1");
            List<String> others = List.of("/v1/kv/?recurse", "/v1/health/service/shop", "/v1/catalog/services");
            List<Long> before =
                    others.stream().map(path -> index(agent.get(path))).toList();
            long seen = before.getFirst();

            assertError(agent.put(PATH, report("other", seen, "applied")), 404, "Unknown service ID \"other\"");
            assertError(agent.put(PATH, report("shop", seen, "fine")), 400, "Invalid Status \"fine\"");
            assertError(agent.put(PATH, report("shop", 0, "applied")), 400, "Missing Index");
            assertError(agent.put(PATH, report("shop", Long.MAX_VALUE, "applied")), 400, "has not reached Index");
            assertError(
                    agent.put(PATH, report("shop", seen, "applied").replace("config/", "x".repeat(600))),
                    400,
                    "the limit is 512");

            assertThat(agent.put(PATH, report("shop", seen, "rejected")).body()).isEqualTo("true");
            long stored = index(agent.get(PATH));
            assertThat(agent.put(PATH, report("shop", seen, "rejected")).body()).isEqualTo("false");
            assertThat(agent.put(PATH, report("shop", stored, "rejected")).body())
                    .isEqualTo("false");
            assertThat(others.stream().map(path -> index(agent.get(path)))).isEqualTo(before);
            assertThat(agent.get("/v1/agent/metrics?format=prometheus").body())
                    .contains("consul_fsm_config_report_count 1\n");

            // A watch that already streams must not hide the index from one that reports.
            Configuration configuration = client.configuration("config/shop");
            Watch<SortedMap<String, String>> keys = configuration.watchKeys();
            agent.put("/v1/kv/config/shop/a", "2");
            await().until(() -> "2".equals(keys.current().get("config/shop/a")));
            ConfigReporter reporter = configuration.reporter("shop");
            configuration.watchSnapshots().onChange(snapshot -> reporter.restartNeeded(snapshot.index(), "port\n"));
            awaitReport(configuration, Status.RESTART_NEEDED, "port");
            // This changes only the index.
            agent.put("/v1/txn", """
                [{"KV": {"Verb": "set", "Key": "config/shop/b"}}, {"KV": {"Verb": "delete", "Key": "config/shop/b"}}]
                """);
            awaitReport(configuration, Status.RESTART_NEEDED, "port");

            agent.put("/v1/agent/service/deregister/shop", "");
            assertThat(configuration.reports()).isEmpty();
        }
    }

    @Test
    void syncsALocalInstanceThatTheCatalogLacks() {
        String acl =
                "-hcl=acl { enabled = true, default_policy = \"deny\", tokens { initial_management = \"root\", agent ="
                        + " \"root\" } }";
        List<String> flags = List.of(
                acl,
                "-node=app",
                "-data-dir=" + directory.resolve("app"),
                "-hcl=acl { tokens { agent_recovery = \"recovery\" } }",
                "-hcl=services = [{ name = \"shop\", token = \"root\" }, { name = \"denied\", token = \"unknown\" }]");
        try (TestAgent app = TestAgent.launch(Executable.path(), directory, flags);
                TestAgent server = TestAgent.launch(Executable.path(), directory, List.of("-dev", acl))) {
            await().ignoreExceptions()
                    .until(() -> server.get("/v1/acl/token/self?token=root").statusCode() == 200);
            await().ignoreExceptions()
                    .until(() -> app.put("/v1/agent/join/" + server.lanAddress() + "?token=recovery", "")
                                    .statusCode()
                            == 200);

            // The agent's own sync follows the join after a random delay.
            assertThat(app.put(PATH + "?token=root", report("shop", 1, "applied"))
                            .body())
                    .isEqualTo("true");
            assertError(
                    app.put(PATH + "?token=root", report("denied", 1, "applied")),
                    503,
                    "could not add the instance \"denied\"");
        }
    }

    @Test
    void findsAnInstanceWithoutAnAgent() {
        try (TestAgent agent = TestAgent.dev(directory, List.of("-hcl=agentless { agent_api = true }"))) {
            await().until(() -> agent.put(
                            "/v1/agent/service/register", "{\"Name\": \"shop\", \"Check\": {\"TTL\": \"90s\"}}")
                    .headers()
                    .firstValue("X-Praetor-Owner")
                    .isPresent());
            assertThat(agent.put(PATH, report("shop", 1, "applied")).body()).isEqualTo("true");
            assertThat(agent.get(PATH + "?node=agentless&service-id=shop").body())
                    .contains("applied", "1m30s")
                    .doesNotContain("Estimated");
        }
    }
}
