package dev.praetor.interop.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.TestAgent;
import dev.praetor.model.feature.ClusterVersion;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new cluster accepts each feature for the first time while one of its three servers is down. */
@Tag("slow")
final class NewClusterTest {

    private static final String SETTINGS = """
        -hcl=acl {
          enabled = true
          tokens { initial_management = "root" default = "root" agent = "root" }
        }
        agentless { agent_api = true }
        autopilot { cleanup_dead_servers = false }
        performance { raft_multiplier = 3 }
        retry_interval = "1s"
        """;

    private static final List<Server> SERVERS = new ArrayList<>();

    @TempDir
    private static Path directory;

    private static TestAgent agent;

    @BeforeAll
    static void startThreeServersAndKillOne() {
        List<String> flags = new ArrayList<>(List.of(SETTINGS));
        for (String name : List.of("s1", "s2", "s3")) {
            SERVERS.add(new Server(name, directory));
            flags.add("-retry-join=" + SERVERS.getLast().lanAddress());
        }
        SERVERS.forEach(server -> server.start(Release.current(), flags));
        SERVERS.forEach(server -> server.agent().awaitLeader());
        List<Server> followers =
                SERVERS.stream().filter(server -> !server.isLeader()).toList();
        followers.getLast().agent().kill();
        agent = followers.getFirst().agent();
        await().until(() -> agent.put("/v1/kv/ready", "").statusCode() == 200);
        succeeds(agent.put(
                "/v1/catalog/register", json("{'Node': 'n', 'Address': '192.0.2.1', 'Service': {'Service': 'shop'}}")));
    }

    @AfterAll
    static void stop() {
        SERVERS.forEach(Server::close);
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static String succeeds(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    /** The last column is part of the response. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        ttl            | PUT    | kv/lease?ttl=1h | v | true
        ports          | PUT    | catalog/register | {'Node': 'p', 'Address': '192.0.2.2', 'Service': {'Service': 'api', 'Ports': [{'Name': 'http', 'Port': 80, 'Default': true}]}} | true
        mesh           | GET    | connect/ca/roots | `` | RootCert
        peering        | GET    | peerings | `` | []
        service-list   | GET    | imported-services | `` | ``
        token-names    | PUT    | acl/token | {'Name': 'ci'} | ci
        oidc           | GET    | praetor/oidc-methods | `` | []
        zones          | PUT    | operator/autopilot/configuration | {'RedundancyZoneTag': 'zone'} | true
        agentless      | PUT    | agent/service/register | {'Name': 'leased', 'Check': {'TTL': '1h'}} | ``
        history        | DELETE | praetor/history?kind=key&name=ready | `` | ``
        backup         | GET    | praetor/backup | `` | []
        proxy-options  | PUT    | config | {'Kind': 'service-defaults', 'Name': 'api', 'MaxRequestHeadersKB': 90} | true
        chain-rules    | PUT    | config | {'Kind': 'service-resolver', 'Name': 'db', 'DefaultSubset': 'v1', 'Subsets': {'v1': {}}, 'Failover': {'*': {'Targets': [{'Peer': 'east'}]}}} | true
        config-reports | PUT    | praetor/config-reports | {'Node': 'n', 'ServiceID': 'shop', 'Index': 1, 'Status': 'applied'} | true
        canaries       | GET    | praetor/candidates | `` | []
        finish-upgrade | PUT    | praetor/finish-upgrade | `` | false
        """)
    void accepts(String feature, String method, String path, String body, String expected) {
        String target = "/v1/" + path;
        HttpResponse<String> response = switch (method) {
            case "GET" -> agent.get(target);
            case "DELETE" -> agent.delete(target);
            default -> agent.put(target, json(body));
        };

        assertThat(succeeds(response)).as(feature).contains(expected);
    }

    @Test
    void acceptsASessionInUppercase() {
        String session = succeeds(agent.put("/v1/session/create", json("{'Node': 'n', 'NodeChecks': []}")))
                .replaceAll("(?s).*\"([0-9a-f-]{36})\".*", "$1");

        assertThat(succeeds(agent.put("/v1/kv/lock?acquire=" + session.toUpperCase(Locale.ROOT), "")))
                .startsWith("true");
    }

    /** Covers the features that no single request uses. Nothing waits for a name that is stored. */
    @Test
    void hasStoredEveryFeature() {
        assertThat(succeeds(agent.get("/v1/praetor/features?used")))
                .contains(ClusterVersion.NEWEST.names().stream()
                        .map(name -> '"' + name + '"')
                        .toList());
    }
}
