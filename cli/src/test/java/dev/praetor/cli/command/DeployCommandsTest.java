package dev.praetor.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.fixture.DevAgent;
import dev.praetor.cli.fixture.Run;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** {@code maint -min-passing}, {@code maint -wait} and {@code catalog instances}. */
class DeployCommandsTest {

    private final DevAgent agent = DevAgent.start();

    @AfterEach
    void stopAgent() {
        agent.close();
    }

    @Test
    void drainKeepsTheMinimumOnEveryPath() {
        register("web-1", "passing");
        register("web-2", "passing");
        register("web-3", "warning");
        assertThat(run("maint -enable -service=web-1 -min-passing=1").out())
                .isEqualTo("Service maintenance is now enabled for \"web-1\"\n");

        for (String target : List.of("-service=web-2", "-service=web-2 -node=n1", "-node=n1", "-reason=all")) {
            Run refused = run("maint -enable -min-passing=1 " + target);
            assertThat(refused.error())
                    .endsWith("the drain would leave 0 passing instances of \"web\", and the minimum is 1. Nothing was"
                            + " changed. Try again when more instances pass.\n");
            assertThat(refused.code()).isEqualTo(1);
        }
        assertThat(run("maint").out()).contains("web-1").doesNotContain("web-2", "Node");
        assertThat(run("maint -enable -service=web-1 -min-passing=5").code()).isZero();
        assertThat(run("maint -enable -service=web-3 -min-passing=2").code()).isEqualTo(1);
    }

    @Test
    void minimumIsNeverIgnored() {
        assertThat(agent.put("/v1/agent/maintenance?enable=true&min-passing=1", ""))
                .contains("Set MinPassing");
        assertThat(agent.put("/v1/praetor/maintenance?min-passing=1", "{\"Node\": \"n1\", \"Enable\": true}"))
                .contains("Set MinPassing");
        assertThat(run("maint").out()).isEmpty();

        String unknownField = agent.put("/v1/praetor/maintenance", "{\"Later\": 1}");
        try (FakeAgent old = new FakeAgent().respond("PUT /v1/agent/maintenance", "")) {
            assertThat(old.run("maint", "-enable", "-min-passing=1").error()).contains("the feature \"min-passing\"");
            old.respond("PUT /v1/praetor/maintenance", 400, unknownField.replace("Later", "MinPassing"));
            assertThat(old.run("maint", "-enable", "-min-passing=1").error()).contains("the feature \"min-passing\"");
            assertThat(old.requests()).allMatch(request -> request.startsWith("PUT /v1/praetor/maintenance"));
        }
    }

    @Test
    void drainStaysUntilTheInstancePasses() {
        register("web-1", "critical");
        run("maint -enable -service=web-1");
        Run failed = run("maint -disable -service=web-1 -wait=1ms");
        assertThat(failed.error())
                .isEqualTo("Error disabling service maintenance: not passing after 1ms: check \"service:web-1\" is"
                        + " critical\nNothing was changed.\n");
        assertThat(failed.code()).isEqualTo(1);
        assertThat(run("maint -disable -wait=1ms -node=n1 -service=typo").error())
                .contains("no instance \"typo\"");
        assertThat(run("maint -disable -wait=1m -node=typo").error()).contains("not in the catalog");
        assertThat(run("maint").out()).contains("web-1");

        assertThat(waitWithHeartbeats("-service=web-1").code()).isZero();
        assertThat(agent.get("/v1/health/service/web?passing")).contains("web-1");
    }

    @Test
    void aHeartbeatFromBeforeTheWaitDoesNotCount() {
        register("web-1", "critical");
        agent.put("/v1/agent/check/pass/service:web-1", "");
        for (String target : List.of("-service=web-1", "-node=n1")) {
            run("maint -enable " + target);
            Run failed = run("maint -disable -wait=1ms " + target);
            assertThat(failed.error()).contains("has no new success. Nothing was changed.");
            assertThat(failed.code()).isEqualTo(1);
            assertThat(agent.get("/v1/health/service/web?passing")).doesNotContain("web-1");
            assertThat(waitWithHeartbeats(target).code()).isZero();
        }
    }

    private Run waitWithHeartbeats(String target) {
        Run waiting = Run.start(agent.address(), "maint", "-disable", target, "-wait=1m");
        await().until(() -> {
            agent.put("/v1/agent/check/pass/service:web-1", "");
            return waiting.hasExited();
        });
        return waiting;
    }

    @Test
    void nodeWaitsForAllOfItsInstances() {
        register("web-1", "passing");
        register("web-2", "critical");
        run("maint -enable");
        assertThat(run("maint -disable -wait=1ms").error()).contains("\"service:web-2\" is critical");
        assertThat(run("maint -disable -wait=1ms -service=web-1").error())
                .contains("\"_node_maintenance\" is critical");

        run("maint -enable -service=web-2");
        assertThat(waitWithHeartbeats("-node=n1").code()).isZero();
        assertThat(agent.get("/v1/health/service/web?passing")).contains("web-1");
    }

    @Test
    void rejectsMisplacedFlags() {
        for (String flags : List.of("-min-passing=1", "-disable -min-passing=1", "-enable -min-passing=-1")) {
            assertThat(run("maint " + flags).error()).startsWith("-min-passing requires -enable");
        }
        for (String flags : List.of("-wait=1s", "-enable -wait=1s", "-disable -wait=0s")) {
            assertThat(run("maint " + flags).error()).startsWith("-wait requires -disable");
        }
    }

    @Test
    void listsInstances() {
        register("web-1", "passing");
        register("web-2", "critical");
        register("web-3", "critical");
        run("maint -enable -service=web-3");
        agent.put("/v1/catalog/register", """
            {"Node": "db", "Address": "192.0.2.1", "Check": {"Name": "disk", "Status": "warning"},
             "Service": {"Service": "web", "Address": "2001:db8::1", "Port": 81, "Tags": ["a", "b"]}}\
            """);

        String web = run("catalog instances web").out();
        assertThat(web).isEqualTo("""
            Service  ID     Node  Address           Tags  Health
            web      web    db    [2001:db8::1]:81  a,b   warning
            web      web-1  n1    127.0.0.1:80      -     passing
            web      web-2  n1    127.0.0.1:80      -     critical
            web      web-3  n1    127.0.0.1:80      -     maintenance
            """);
        assertThat(run("catalog instances").out().replaceAll("(?m)^consul .*\n", ""))
                .isEqualToIgnoringWhitespace(web);
        assertThat(run("catalog instances -format=json web").out().replaceAll("\\s", ""))
                .startsWith(
                        "[{\"Service\":\"web\",\"ID\":\"web\",\"Node\":\"db\",\"Address\":\"2001:db8::1\",\"Port\":81,"
                                + "\"Tags\":[\"a\",\"b\"],\"Health\":\"warning\"},");
        assertThat(run("catalog instances -format=json none").out()).isEqualTo("[]\n");
        assertThat(run("catalog instances web -format=json").code()).isEqualTo(1);
    }

    /** Scripts count the lines that end with "passing". */
    @Test
    void aTagCannotPoseAsARowInAPipe() {
        agent.put("/v1/agent/service/register", """
            {"Name": "web", "Tags": ["passing\\nweb"], "Check": {"TTL": "1h"}}\
            """);

        assertThat(run("catalog instances web").out()).isEqualTo("""
            Service  ID   Node  Address    Tags         Health
            web      web  n1    127.0.0.1  passing web  critical
            """);
    }

    private void register(String id, String status) {
        agent.put("/v1/agent/service/register", """
            {"ID": "%s", "Name": "web", "Port": 80, "Check": {"TTL": "1h", "Status": "%s"}}\
            """.formatted(id, status));
    }

    private Run run(String line) {
        return Run.of(agent.address(), line.split(" ", -1));
    }
}
