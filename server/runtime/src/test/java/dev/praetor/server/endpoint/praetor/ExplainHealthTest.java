package dev.praetor.server.endpoint.praetor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.praetor.base.text.ShellWord;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.explain.ExplainHealthRequest;
import dev.praetor.model.explain.ExplainedCheck;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.PraetorMethods;
import dev.praetor.server.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The clock of a test server begins at 2026-01-01T00:00:00Z. */
class ExplainHealthTest {

    private final TestServer server = new TestServer();

    @AfterEach
    void close() {
        server.close();
    }

    private void register(String node, HealthCheckBuilder... checks) {
        server.call(
                CatalogMethods.REGISTER,
                new RegisterRequestBuilder()
                        .node(node)
                        .address("10.0.0.1")
                        .service(new NodeServiceBuilder()
                                .id("web-1")
                                .service("web")
                                .build())
                        .checks(List.of(checks).stream()
                                .map(HealthCheckBuilder::build)
                                .toList())
                        .build());
    }

    private static HealthCheckBuilder check(String id, String status) {
        return new HealthCheckBuilder().checkId(id).name(id).status(status);
    }

    private static HealthCheckBuilder serviceCheck(String status, String output) {
        return check("web", status)
                .serviceId("web-1")
                .type("http")
                .interval("10s")
                .output(output);
    }

    private List<ExplainedCheck> explain(String service, String node, String id) {
        ExplainHealthRequest request = new ExplainHealthRequest("", service, node, id, TestServer.DEFAULT);
        return Objects.requireNonNull(server.call(PraetorMethods.EXPLAIN_HEALTH, request)
                .explanation()
                .checks());
    }

    @Test
    void sinceTracksStatusChangesOnly() {
        server.advance(Duration.ofMinutes(1));
        register("n1", serviceCheck("passing", "200"), check("disk", "passing"));
        assertThat(explain("web", "", "")).isEmpty();
        server.advance(Duration.ofMinutes(1));
        register("n1", serviceCheck("critical", "503"));
        server.advance(Duration.ofMinutes(1));
        register("n1", serviceCheck("critical", "504"), check("disk", "warning"));
        server.advance(Duration.ofDays(2));
        register("n2", serviceCheck("passing", ""));

        assertThat(explain("web", "", ""))
                .extracting(
                        ExplainedCheck::node, ExplainedCheck::checkId, ExplainedCheck::output, ExplainedCheck::since)
                .containsExactly(
                        tuple("n1", "disk", "", "2026-01-01T00:03:00Z"),
                        tuple("n1", "web", "504", "2026-01-01T00:02:00Z"));
        assertThat(explain("", "n1", "")).hasSize(2);
        assertThat(explain("", "n1", "other"))
                .extracting(ExplainedCheck::checkId)
                .containsExactly("disk");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        serfHealth | | true | agent on node n1 is not responding
        web | http | false | See the node's serfHealth check first
        web | http | true | 2xx status. The agent on node n1 checks every 10s.
        web | ttl | true | PUT /v1/agent/check/pass/web to the agent on node n1
        _node_maintenance | maintenance | true | `praetor maint -disable -datacenter=dc2 -node=n1`
        _service_maintenance:a b | '' | true | `praetor maint -disable -datacenter=dc2 -node=n1 -service='a b'`
        _service_maintenance:a b | maintenance | true | `praetor maint -disable -datacenter=dc2 -node=n1 -service='a b'`
        web | | false | /v1/catalog/register
        """)
    void suggestsARemedy(String id, String type, boolean responded, String expectedFragment) {
        HealthCheck check = check(id, "critical")
                .node("n1")
                .type(type == null ? "" : type)
                .serviceId("a b")
                .interval("10s")
                .build();
        assertThat(CheckRemedies.of("dc2", check, responded))
                .contains(expectedFragment)
                .endsWith(".");
    }

    @ParameterizedTest
    @CsvSource({"ttl, on any server.", "maintenance, -node=agentless"})
    void refersToTheServersForAClusterOwnedCheck(String type, String place) {
        HealthCheck check =
                check("web", "critical").node("agentless").type(type).build();
        assertThat(CheckRemedies.of("dc1", check, true)).contains(place);
    }

    @Test
    void quotesShellArguments() {
        assertThat(ShellWord.of("web-1")).isEqualTo("web-1");
        assertThat(ShellWord.of("")).isEqualTo("''");
        assertThat(ShellWord.of("a;rm 'b'")).isEqualTo("'a;rm '\\''b'\\'''");
    }
}
