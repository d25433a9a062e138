package dev.praetor.interop.acl;

import static dev.praetor.interop.agent.DefaultDenyAgents.AS_ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.DefaultDenyAgents;
import dev.praetor.interop.agent.TestAgent;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the ACL-related response headers, which must not leak hidden data. */
class AclHeadersTest {

    private static final String UNPRIVILEGED = "bbbbbbbb-0000-4000-8000-000000000002";

    private static TestAgent agent;

    @BeforeAll
    static void start(@TempDir Path directory) {
        agent = DefaultDenyAgents.server(directory);
        DefaultDenyAgents.createToken(agent, UNPRIVILEGED, "key \"x\" { policy = \"read\" }");
    }

    @Test
    void filtersDoNotProbeHiddenServicesOrChecks() {
        agent.put("/v1/agent/service/register" + AS_ROOT, """
            {"Name": "db", "Meta": {"owner": "alice"}, "Check": {"TTL": "1h", "Notes": "alice"}}
            """);
        for (String guess : List.of("alice", "bob")) {
            assertFiltered("/v1/agent/services", "Meta.owner == " + guess);
            assertFiltered("/v1/agent/checks", "Notes == " + guess);
        }
    }

    @Test
    void unknownRuleIsReportedInAHeaderAndTheLog() {
        HttpResponse<String> response = agent.put("/v1/acl/policy" + AS_ROOT, """
            {"Name": "typo", "Rules": "keys_prefix \\"secret/\\" { policy = \\"read\\" }"}
            """);
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.headers().allValues("X-Praetor-Warning"))
                .containsExactly("unknown rule \"keys_prefix\" is ignored");
        Awaitility.await()
                .untilAsserted(() -> assertThat(agent.log()).containsPattern("WARN.*policy=typo.*keys_prefix"));
    }

    private static void assertFiltered(String path, String filter) {
        HttpResponse<String> response = agent.get(
                path + "?token=" + UNPRIVILEGED + "&filter=" + URLEncoder.encode(filter, StandardCharsets.UTF_8));
        assertThat(response.body()).doesNotContain("db");
        assertThat(response.headers().firstValue("X-Consul-Results-Filtered-By-ACLs"))
                .as(filter)
                .hasValue("true");
    }
}
