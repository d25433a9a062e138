package dev.praetor.cli.command.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.FakeAgent.CommandResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code status} against an agent that has only Consul's routes, some of which fail. */
final class StatusOutageTest {

    private static final String SERVICES = "GET /v1/internal/ui/services";
    private static final String CHECKS = "GET /v1/health/state/any";
    private static final String LEADER = "GET /v1/status/leader";

    private final FakeAgent agent = new FakeAgent()
            .respond(LEADER, "\"127.0.0.1:8300\"")
            .respond(SERVICES, "[{\"Name\": \"web\", \"InstanceCount\": 2, \"Nodes\": [\"a\"]}]")
            .respond(CHECKS, "[]")
            .respond("GET /v1/agent/members", """
                [{"Name": "s1", "Addr": "127.0.0.1", "Status": 1, "Tags": {"role": "consul", "port": "8300"}}]\
                """);

    @AfterEach
    void stop() {
        agent.close();
    }

    private CommandResult status() {
        return agent.run("status", "-timeout=1m");
    }

    private static String list(int count, String item) {
        return IntStream.range(0, count)
                .mapToObj(i -> item.replace("#", "" + i))
                .collect(Collectors.joining(",", "[", "]"));
    }

    @Test
    void countsAllInstancesOnAFailedNode() {
        assertThat(status().code()).isZero();
        agent.respond(CHECKS, "[{\"Node\": \"a\", \"CheckID\": \"serfHealth\", \"Status\": \"critical\"}]");
        CommandResult result = status();
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.out()).containsPattern("web +down +0 of 2 +- +a +The agent is unreachable\n");
        assertThat(result.error()).contains("failure times, changes", "runs Consul");
    }

    @Test
    void boundsItsRequestsAndOutput() {
        agent.respond(SERVICES, list(3_000, "{\"Name\": \"s#\", \"InstanceCount\": 1, \"Nodes\": [\"n#\"]}"));
        agent.respond(CHECKS, list(3_000, """
            {"Node": "n#", "CheckID": "c", "ServiceID": "s#", "ServiceName": "s#", "Status": "critical", "Output": "%s"},
            {"Node": "m#", "CheckID": "serfHealth", "Status": "critical"}\
            """.formatted("x".repeat(1_000))));
        assertThat(status().out())
                .startsWith("3000 services are down. 3000 nodes are failing.\n")
                .contains("... and 2990 more.")
                .hasSizeLessThan(5_000);
        assertThat(agent.requests()).hasSize(31);
        assertThat(agent.run("status", "-timeout=1m", "-limit=0").out()).contains("\ns999 ");
        assertThat(agent.requests()).hasSize(2 * 31);
        assertThat(agent.run("status", "-timeout=1m", "-format=json").out())
                .contains("\"MoreServices\": 2990")
                .hasSizeLessThan(35_000);
    }

    @Test
    void showsTheLastKnownStateWithoutALeader() {
        agent.respond(LEADER, "\"\"").respond("GET /v1/praetor/doctor", """
            [{"ID": "leader", "Level": "fail", "Message": "quorum is lost", "Fix": "Start s2"}]\
            """);
        CommandResult result = status();
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.out()).startsWith("There is no leader").contains("leader: quorum is lost\nFix: Start s2\n");
        assertThat(agent.requests())
                .filteredOn(request -> !request.contains("autopilot"))
                .allMatch(request -> request.contains("stale="));
    }

    @Test
    void learnsOfALostServerThroughAnEarlierAgentsDoctor() {
        agent.respond("GET /v1/praetor/doctor", """
            [{"ID": "quorum", "Level": "warn", "Message": "lost: s3", "Problems": ["server-missing"]},
             {"ID": "backup", "Level": "warn", "Message": "No snapshots", "Problems": ["no-backup"]}]\
            """);
        CommandResult result = status();
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out()).contains("quorum: lost: s3").doesNotContain("No snapshots");
    }

    @Test
    void doesNotPassIfTheServersCouldNotBeChecked() {
        agent.respond("GET /v1/praetor/doctor", 500, "timeout");
        CommandResult result = status();
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out()).startsWith("All visible checks are passing. Some checks could not be read.\n");
    }

    @Test
    void listsTheServersEvenIfNoneResponds() {
        Stream.of(LEADER, SERVICES, CHECKS).forEach(route -> agent.respond(route, 500, "No known Consul servers"));
        CommandResult result = status();
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.out()).contains("The catalog cannot be read.", "\ns1 ");
        assertThat(result.error()).containsOnlyOnce("No known Consul servers");
    }

    @Test
    void saysWhichPartsAreMissing() {
        agent.respond(CHECKS, 429, "rate limit exceeded");
        agent.respond("GET /v1/praetor/doctor", 400, "Cannot check the datacenter dc1 from dc2");
        CommandResult result = agent.run("status", "-timeout=1m", "-datacenter=dc1");
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out()).startsWith("All visible checks are passing. Some checks could not be read.\n");
        assertThat(result.error()).contains("cannot show checks", "omit -datacenter");
    }

    @Test
    void countsTheFindingsIfTheNamedDatacenterIsTheAgents() {
        agent.respond("GET /v1/praetor/doctor", "[{\"ID\": \"disk\", \"Level\": \"fail\"}]");
        String summary = "1 doctor check is failing (disk).\n";
        assertThat(agent.run("status", "-timeout=1m", "-datacenter=dc1").out()).startsWith(summary);
    }

    @Test
    void doctorsLastLineAgreesWithItsExitCode() {
        agent.respond("GET /v1/praetor/verdict", "{\"Status\": \"critical\", \"Summary\": [\"1 service is down\"]}");
        assertThat(doctorWith("ok")).endsWith("praetor status\nPassed: 2 ok, 0 warn, 0 fail\nexit 0");
        assertThat(doctorWith("warn")).endsWith("\nWarning: 1 ok, 1 warn, 0 fail\nexit 1");
        assertThat(doctorWith("fail")).endsWith("\nFailed: 1 ok, 0 warn, 1 fail\nexit 2");
        assertThat(agent.requests()).as("only the findings").hasSize(3);

        assertThat(agent.run("doctor", "-format=json").out()).contains("1 service is down");
        agent.respond("GET /v1/praetor/verdict", 403, "Permission denied");
        assertThat(agent.run("doctor", "-format=json").out()).contains("The catalog cannot be read");
    }

    private String doctorWith(String level) {
        agent.respond("GET /v1/praetor/doctor", """
            [{"ID": "disk", "Level": "%s"}, {"ID": "leader", "Level": "ok"}]\
            """.formatted(level));
        CommandResult result = agent.run("doctor");
        return result.out() + result.error() + "exit " + result.code();
    }

    @Test
    void listsOnlyCurrentRejections() {
        agent.respond("GET /v1/praetor/config-reports", """
            [{"ServiceName": "web", "Prefix": "web/", "Status": "rejected", "Reason": "bad port"},
             {"ServiceName": "api", "Prefix": "api/", "Status": "rejected", "Pending": true}]\
            """);
        CommandResult result = status();
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out())
                .startsWith("1 service is rejecting")
                .contains("bad port")
                .doesNotContain("api/");
    }

    @Test
    void givesUpOnAFrozenAgent() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            CommandResult result =
                    agent.run("status", "-timeout=100ms", "-http-addr=127.0.0.1:" + silent.getLocalPort());
            assertThat(result.code()).isEqualTo(2);
            assertThat(result.error()).contains("the agent did not respond in time");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "-limit=-1", "-timeout=0s", "-format=xml"})
    void rejectsInvalidArguments(String arguments) {
        assertThat(agent.run(("status " + arguments).split(" ", -1)).code()).isEqualTo(2);
        assertThat(agent.requests()).isEmpty();
    }
}
