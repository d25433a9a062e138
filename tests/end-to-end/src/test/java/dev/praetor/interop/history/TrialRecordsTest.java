package dev.praetor.interop.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.Change;
import dev.praetor.client.History;
import dev.praetor.client.PraetorClient;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads a failed trial, and the causes of health transitions, from a journal on disk. */
@Tag("slow")
final class TrialRecordsTest {

    private static final String ID = "00000000-0000-4000-8000-000000000001";
    private static final String ACL =
            "-hcl=acl { enabled = true, enable_key_list_policy = true, tokens { initial_management = \"root\" } }";

    private static TestAgent agent;
    private static String beforeTrial;

    @BeforeAll
    static void failATrial(@TempDir Path directory) {
        agent = TestAgent.durable(directory, List.of(ACL));
        await().until(() -> agent.get("/v1/acl/token/self?token=root").statusCode() == 200);
        put("kv/shop/db", "old");
        put("catalog/register", "{'Node': 'app', 'Address': '127.0.0.1', 'Service': {'Service': 'edge'}}");
        beforeTrial = agent.get("/v1/praetor/history")
                .headers()
                .firstValue("X-Consul-Index")
                .orElseThrow();
        put(
                "praetor/config-reports",
                "{'Node': 'app', 'ServiceID': 'edge', 'Prefix': 'shop/', 'Index': 1, 'Status': 'applied', 'Candidate':"
                        + " 'none'}");
        put(
                "praetor/candidates?prefix=shop/&message=4f2a&id=" + ID,
                "{'Set': [{'Key': 'shop/db'}, {'Key': 'shop/secret'}], 'Canaries': [{'Node': 'app', 'ServiceID':"
                        + " 'edge'}]}");
        body(agent.delete("/v1/praetor/candidates?reason=rejected&id=" + ID));
    }

    @Test
    void isSelectedWithItsKeysServicesAndNodes() {
        for (String query :
                List.of("", "name=shop/", "name=shop/db", "prefix=shop/s", "name=EDGE", "node=App", "kind=key,trial")) {
            assertThat(history(query)).as(query).contains("failed: a canary rejected the change");
        }
        for (String query :
                List.of("name=shop/other", "name=SHOP/db", "name=edge&node=other", "kind=node,service,check,key")) {
            assertThat(history(query)).as(query).doesNotContain(ID);
        }
    }

    @Test
    void hiddenNamesAreNeitherListedNorSearchable() {
        for (String policy : List.of("deny", "read")) {
            String query = trialsWith("key", "shop/secret", policy);
            assertThat(history(query + "&name=shop/db")).contains(ID).doesNotContain("shop/secret");
            assertThat(history(query + "&name=shop/secret")).doesNotContain(ID);
        }
        String noService = trialsWith("service", "edge", "deny");
        assertThat(history(noService)).contains(ID).doesNotContain("edge", "\"app\"");
        assertThat(history(noService + "&name=edge") + history(noService + "&node=app"))
                .doesNotContain(ID);
        assertThat(history(trialsWith("key_prefix", "shop/", "deny"))).doesNotContain(ID);
    }

    @Test
    void readerOfAChangedKeyNeedsNoAccessToThePrefix() {
        assertThat(history(trialsWith("key", "shop/", "deny"))).contains(ID, "shop/db");
    }

    @Test
    void pastReadsIgnoreIt() {
        assertThat(body(agent.get("/v1/kv/shop/db?raw&at=" + beforeTrial))).isEqualTo("old");
        assertThat(body(agent.get("/v1/catalog/node/app?at=" + beforeTrial))).contains("edge");
    }

    @Test
    void javaClientListsItOnRequest() {
        try (PraetorClient client =
                PraetorClient.builder().addresses(agent.url()).build()) {
            History.Changes edge = client.history().service("edge");
            assertThat(edge.list()).extracting(Change::kind).containsExactly("service");
            assertThat(edge.withTrials().list()).extracting(Change::kind).containsExactly("trial", "trial", "service");
            assertThat(edge.withTrials().list().getFirst().after().orElseThrow())
                    .contains("4f2a", "rejected");
        }
    }

    @Test
    void checkResultsHaveTheirOwnCauses() throws IOException {
        // The first probe may precede the first sync, so only a later result is certain to be an update.
        try (ServerSocket target = new ServerSocket(0, 100, InetAddress.getByName("127.0.0.1"))) {
            put(
                    "agent/service/register",
                    "{'Name': 'probed', 'Check': {'TCP': '127.0.0.1:" + target.getLocalPort()
                            + "', 'Interval': '1s'}}");
            await().until(() -> history("kind=check&name=probed").contains("\"passing\""));
        }
        put("agent/service/register", "{'Name': 'silent', 'Check': {'TTL': '1s'}}");
        put("agent/service/register", "{'Name': 'failing', 'Check': {'TTL': '1h', 'Status': 'passing'}}");
        put("agent/check/fail/service:failing", "");
        for (String status : List.of("passing", "critical")) {
            put("catalog/register", """
                {'Node': 'outside', 'Address': '127.0.0.1', 'SkipNodeUpdate': true, 'Service': {'Service': 'manual'},
                 'Check': {'Name': 'up', 'ServiceID': 'manual', 'Type': 'http', 'Status': '%s'}}
                """.formatted(status));
        }
        await().until(() -> {
            put("agent/check/pass/service:silent", "");
            return history("kind=check&name=silent").contains("\"passing\"");
        });

        awaitTransition("probed", "probe");
        awaitTransition("silent", "check-ttl");
        awaitTransition("failing", "request");
        awaitTransition("manual", "request");
    }

    private static void awaitTransition(String service, String cause) {
        await().untilAsserted(() -> assertThat(history("kind=check&limit=1&name=" + service))
                .contains("\"Op\":\"update\"", "\"Cause\":\"" + cause + "\""));
    }

    /** Returns the query of a token that may do everything, except for one rule. */
    private static String trialsWith(String resource, String name, String policy) {
        String secret = UUID.randomUUID().toString();
        put(
                "acl/policy?token=root",
                "{'Name': '%s', 'Rules': '%s \\'%s\\' { policy = \\'%s\\' }'}"
                        .formatted(secret, resource, name, policy));
        put("acl/token?token=root", "{'SecretID': '%s', 'Policies': [{'Name': '%s'}]}".formatted(secret, secret));
        return "kind=trial&token=" + secret;
    }

    private static String history(String query) {
        return body(agent.get("/v1/praetor/history?" + query));
    }

    private static void put(String path, String json) {
        body(agent.put("/v1/" + path, json.replace('\'', '"')));
    }

    private static String body(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }
}
