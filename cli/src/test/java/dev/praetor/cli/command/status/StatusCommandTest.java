package dev.praetor.cli.command.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.json.JsonTree;
import dev.praetor.cli.fixture.DevAgent;
import dev.praetor.cli.fixture.Run;
import dev.praetor.cli.format.Fields;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs {@code status} against a real agent. */
final class StatusCommandTest {

    private static final String ACLS = """
        {"acl": {"enabled": true, "default_policy": "deny", "tokens": {"initial_management": "root"}}}\
        """;

    private final DevAgent agent = DevAgent.start(ACLS);

    StatusCommandTest() {
        await().until(() -> agent.get("/v1/catalog/services?token=root").contains("consul"));
    }

    @AfterEach
    void stop() {
        agent.close();
    }

    private Run status(String token, String... arguments) {
        return Run.of(
                agent.address(),
                Stream.concat(Stream.of("status", "-timeout=1m", "-token=" + token), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    private void put(String path, String body) {
        assertThat(agent.put(path + "?token=root", body)).startsWith("true");
    }

    private void register(String node, String fields) {
        put("/v1/catalog/register", "{\"Node\": \"" + node + "\", \"Address\": \"127.0.0.1\", " + fields + "}");
    }

    private void check(String node, String instance, String id, String status, String output) {
        register(node, """
            "Check": {"ServiceID": "%s", "CheckID": "%s", "Name": "c", "Status": "%s", "Output": "%s"}\
            """.formatted(instance, id, status, output));
    }

    private void instance(String node, String service, String status, String output) {
        register(node, "\"Service\": {\"ID\": \"" + service + "\", \"Service\": \"" + service + "\"}");
        check(node, service, service + "-check", status, output);
    }

    /** Returns the summary that the web UI shows. */
    private String agentsVerdict(String token) {
        byte[] json = agent.get("/v1/praetor/verdict?token=" + token).getBytes(StandardCharsets.UTF_8);
        return String.join(". ", Fields.strings(Fields.object(JsonTree.parse(json)), "Summary")) + ".";
    }

    private void assertVerdicts(int code, String overview, String web) {
        Run all = status("root");
        Run one = status("root", "web");
        assertThat(all.out()).startsWith(overview + "\n");
        assertThat(one.out()).startsWith(web + "\n");
        assertThat(agentsVerdict("root")).isEqualTo(overview);
        assertThat(all.error() + one.error()).isEmpty();
        assertThat(List.of(
                        all.code(), one.code(), status("root", "-format=json").code()))
                .containsOnly(code);
    }

    @Test
    void judgesAServiceByItsChecksNodesAndSidecars() {
        instance("a", "web", "passing", "");
        instance("b", "web", "passing", "");
        assertVerdicts(0, "All checks are passing.", "web is passing: 2 of 2 instances pass.");
        instance("a", "web", "critical", "PostgreSQL db:5432: wrong role: the server is a replica");
        assertVerdicts(0, "All checks are passing.", "web is passing: 1 of 1 instances pass.");
        instance("a", "web", "warning", "slow");
        assertVerdicts(1, "1 service is reporting warnings.", "web is reporting warnings: 1 of 2 instances pass.");
        check("a", "", "disk", "critical", "full");
        assertVerdicts(1, "1 service is degraded. 1 node is failing.", "web is degraded: 1 of 2 instances pass.");
        check("a", "", "_node_maintenance", "critical", "");
        assertVerdicts(
                0,
                "1 node is in maintenance. 1 service is partly in maintenance.",
                "web is partly in maintenance: 1 of 2 instances pass.");
        register("b", """
            "Service": {"ID": "proxy", "Service": "proxy", "Kind": "connect-proxy", "Port": 1,
                "Proxy": {"DestinationServiceName": "web", "DestinationServiceID": "web"}}\
            """);
        check("b", "proxy", "listens", "critical", "closed");
        assertVerdicts(2, "1 service is down. 1 node is in maintenance.", "web is down: 0 of 2 instances pass.");

        Run typo = status("root", "webb");
        assertThat(typo.code()).isEqualTo(2);
        assertThat(typo.error()).contains("Did you mean \"web\"?");
    }

    @Test
    void findsTheChangeBeforeAFailureUnderLaterOnes() {
        instance("a", "web", "passing", "");
        put("/v1/kv/web/password", "secret");
        instance("a", "web", "critical", "no\\u001b[2J\\r\\ndatabase");
        String failedAt = Fields.text(
                Fields.object(
                        JsonTree.parse(status("root", "-format=json").out().getBytes(StandardCharsets.UTF_8))),
                "FailedAt");
        await().until(() -> Instant.now().isAfter(Instant.parse(failedAt).plusSeconds(2)));
        IntStream.range(0, 25).forEach(i -> put("/v1/kv/noise/" + i, "x"));

        assertThat(status("root").out())
                .contains("web      down   0 of 1   " + failedAt + "  a     no\\x1b[2J database (check web-check)\n")
                .containsPattern("\nn1 +\\S+ +leader ")
                .containsPattern(
                        "Changes before the failure of web was seen at " + failedAt + ":\n.* key web/password ")
                .containsPattern("Latest changes:\n.* key noise/24 ");
        assertThat(status("root", "web").out()).contains("\nFix: No agent runs this check.");
        assertThat(status("root", "-format=json").out())
                .contains("\"web/password\"")
                .doesNotContain("c2VjcmV0");

        instance("a", "worker", "critical", "x".repeat(2_000));
        assertThat(status("root").out())
                .containsPattern("failure of worker was seen at .*:\n.* service worker ")
                .contains("x... (check worker-check)\n");
        check("a", "web", "_service_maintenance:web", "critical", "");
        String drained = "In maintenance mode (drained by \"Initial Management Token\")";
        assertThat(status("root", "web").out())
                .contains(drained + "; still failing: no", "\nFix: No agent runs this check.")
                .doesNotContain("-disable");
        instance("a", "web", "passing", "");
        assertThat(status("root", "web").out()).contains(drained + "\n", "run `praetor maint -disable ");
    }

    @Test
    void showsOnlyTheChangesThatConcernAService() {
        instance("a", "web", "passing", "");
        put("/v1/kv/web/port", "1");
        IntStream.range(0, 110).forEach(i -> put("/v1/kv/noise/" + i, "x"));
        agent.put("/v1/acl/policy?token=root", """
            {"Name": "shop-team", "Rules": "service \\"web\\" { policy = \\"read\\" }"}\
            """);
        token("unrelated");
        instance("b", "web-admin", "passing", "");
        put("/v1/kv/web-admin/port", "1");

        assertThat(status("root").out()).contains("web-admin", "create  token");
        assertThat(status("root", "web").out())
                .contains("policy shop-team", "key web/port", "service web (web on a)")
                .doesNotContain("noise", "create  token", "web-admin", "node b");
    }

    @Test
    void namesTheAuthorAndReasonOfEachDrain() {
        instance("a", "web", "passing", "");
        instance("b", "web", "passing", "");
        String day = token("day-shift");
        String night = token("night-shift");
        maint(day, "-enable", "-node=a", "-service=web", "-reason=bad disk");
        maint(night, "-enable", "-node=b");
        instance("a", "web", "warning", "a probe result is no change");
        assertThat(status("root", "web").out())
                .contains("In maintenance mode: bad disk (drained by \"day-shift\")")
                .contains("In maintenance mode (drained by \"night-shift\")\n")
                .containsPattern(
                        "Latest changes:\n.* start   maintenance of node b  drained by token \\S+ \"night-shift\"")
                .containsPattern(
                        "maintenance of web \\(web on a\\)  drained by token \\S+ \"day-shift\" .*: \"bad disk\"\n")
                .doesNotContain("check web (");
        assertThat(status("root", "-format=json").out()).contains("\"Reason\": \"bad disk\"");

        maint(night, "-disable", "-node=b");
        put("/v1/catalog/deregister", "{\"Node\": \"a\", \"ServiceID\": \"web\"}");
        assertThat(status("root", "web").out())
                .containsPattern("Latest changes:\n.* delete  service web \\(web on a\\) ")
                .containsPattern(" end     maintenance of node b  request by token \\S+ \"night-shift\"")
                .contains(" start   maintenance of node b ");

        maint(day, "-enable", "-node=b");
        IntStream.range(0, 25).forEach(i -> put("/v1/kv/noise/" + i, "x"));
        assertThat(status("root").out()).contains("In maintenance mode (drained by \"day-shift\")\n");
    }

    @Test
    void maintDoesNotWarnAboutInstancesThatAclsHide() {
        instance("a", "web", "passing", "");
        instance("b", "web", "passing", "");
        String narrow = UUID.randomUUID().toString();
        agent.put("/v1/acl/token?token=root", """
            {"SecretID": "%s", "NodeIdentities": [{"NodeName": "a", "Datacenter": "dc1"}]}\
            """.formatted(narrow));
        assertThat(maint(narrow, "-enable", "-node=a")).isEmpty();
        assertThat(maint("root", "-enable", "-node=b")).contains("no passing instance of \"web\"");
    }

    private String token(String description) {
        String secret = UUID.randomUUID().toString();
        agent.put("/v1/acl/token?token=root", """
            {"SecretID": "%s", "Description": "%s", "Policies": [{"Name": "global-management"}]}\
            """.formatted(secret, description));
        return secret;
    }

    /** Returns the warnings. */
    private String maint(String secret, String... arguments) {
        Run run = Run.of(
                agent.address(),
                Stream.concat(Stream.of("maint", "-token=" + secret), Stream.of(arguments))
                        .toArray(String[]::new));
        assertThat(run.code()).as(run.error()).isZero();
        return run.error();
    }

    @Test
    void reportsTheLevelOfAServerProblemWithoutOperatorRead() {
        String shop = "0b6f1c52-7d3e-4a89-b1c4-5e2f8a9d3c71";
        agent.put(
                "/v1/acl/token?token=root",
                "{\"SecretID\": \"" + shop + "\", \"ServiceIdentities\": [{\"ServiceName\": \"shop\"}]}");
        assertThat(status(shop).code()).isZero();

        put("/v1/kv/lock", "");
        put("/v1/praetor/backup", """
            {"LockKey": "lock", "Interval": 1000000000, "Destinations": [{"Destination": "/private", "LastError": "full"}]}\
            """);

        String summary = "1 doctor check is reporting warnings (servers). ACLs hide the health of the servers.";
        await().until(() -> agentsVerdict(shop).equals(summary));
        Run failing = status(shop);
        assertThat(failing.code()).isEqualTo(1);
        assertThat(failing.out()).startsWith(summary).doesNotContain("/private");
    }

    @Test
    void neverPassesWhatAclsHide() {
        instance("a", "web", "passing", "");
        instance("a", "billing", "critical", "");
        Run anonymous = status("");
        assertThat(anonymous.code()).isEqualTo(2);
        assertThat(anonymous.out()).startsWith("No instances are visible").contains(" leader ");
        assertThat(agentsVerdict("")).isEqualTo("No instances are visible with your permissions.");
        assertThat(anonymous.error()).contains("no ACL token was given", "operator:read");
        assertThat(status("wrong").error()).contains("ACL not found");

        String narrow = "0b6f1c52-7d3e-4a89-b1c4-5e2f8a9d3c70";
        agent.put("/v1/acl/policy?token=root", """
            {"Name": "web", "Rules": "service \\"web\\" { policy = \\"read\\" } node \\"a\\" { policy = \\"read\\" }"}\
            """);
        agent.put(
                "/v1/acl/token?token=root", "{\"SecretID\": \"" + narrow + "\", \"Policies\": [{\"Name\": \"web\"}]}");
        Run partial = status(narrow);
        assertThat(partial.code()).isEqualTo(1);
        assertThat(partial.out())
                .startsWith("All visible checks are passing. ACLs may hide more.\n")
                .doesNotContain("billing");
        assertThat(agentsVerdict(narrow)).isEqualTo("All visible checks are passing. ACLs may hide more.");
        assertThat(partial.error())
                .contains("ACLs hide some service instances", "all changes")
                .doesNotContain(narrow);
        assertThat(status(narrow, "web").code()).isZero();
        assertThat(status(narrow, "billing").out()).startsWith("No instances are visible");
    }
}
