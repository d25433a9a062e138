package dev.praetor.interop.doctor;

import static dev.praetor.interop.doctor.Doctor.eventually;
import static dev.praetor.interop.doctor.RemedyScenarios.createToken;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.json.JsonTree;
import dev.praetor.cli.format.Fields;
import dev.praetor.interop.doctor.Doctor.Fix;
import dev.praetor.model.doctor.Problem;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code status}, the web UI's endpoint and {@code doctor} give the same verdict. */
@Tag("slow")
@Tag("soak")
final class VerdictAgreementTest {
    private static final String MISSING = "1 server is missing";
    private static final String PASSING = "All checks are passing";
    private static final String HIDDEN = "ACLs hide the health of the servers";
    private static final String READ_CATALOG = """
        node_prefix "" { policy = "read" }
        service_prefix "" { policy = "read" }
        """;

    @TempDir
    private Path directory;

    @Test
    void agreeFromHealthyToLeaderless() throws Exception {
        try (Node s1 = new Node(directory, "s1", "127.0.0.1");
                Node s2 = new Node(directory, "s2", "127.0.0.2");
                Node s3 = new Node(directory, "s3", "127.0.0.3")) {
            s1.configure("dns", "ports { dns = -1 }").init().start();
            s2.joinAsServer(s1).start();
            s3.joinAsServer(s1).start();
            Doctor doctor = s1.doctor();
            eventually(() -> assertThat(doctor.run("status").output()).contains("Failure tolerance: 1"));
            doctor.finds(Problem.NO_BACKUP, "");
            awaitVerdict(s1, "passing", PASSING);
            assertThat(doctor.run("doctor").status())
                    .as("after an advisory warning")
                    .isEqualTo(1);

            String backups = """
                snapshot_agent {
                  embedded = true
                  backup_destinations { local_storage = [{ path = "%s" }] }
                }
                """.formatted(directory.resolve("backups"));
            for (Node server : List.of(s1, s2, s3)) {
                server.configure("backup", backups);
                server.doctor().prepare("reload");
            }
            register(s1, "web-1", "passing");
            register(s1, "web-2", "passing");
            awaitVerdict(s1, "passing", PASSING);
            awaitNoProblem(doctor);

            register(s1, "web-1", "critical");
            awaitVerdict(s1, "warning", "1 service is degraded");
            register(s1, "web-2", "critical");
            awaitVerdict(s1, "critical", "1 service is down");
            awaitNoProblem(doctor);

            register(s1, "web-2", "passing");
            doctor.prepare("maint", "-enable", "-service=web-1");
            awaitVerdict(s1, "passing", "1 service is partly in maintenance");
            register(s1, "web-1", "passing");
            doctor.prepare("maint", "-disable", "-service=web-1");
            awaitVerdict(s1, "passing", PASSING);

            String root = s1.token();
            String operator = "operator = \"read\"\n";
            String reader = createToken(doctor, "reader", READ_CATALOG);
            String blind = createToken(doctor, "blind", operator);
            String noServers = createToken(
                    doctor, "no-servers", operator + READ_CATALOG + "service \"consul\" { policy = \"deny\" }");
            awaitVerdictWithoutDoctor(s1.useToken(reader), "passing", "All visible checks are passing", HIDDEN);
            awaitVerdict(s1.useToken(blind), "unknown", "No instances are visible with your permissions");
            awaitVerdict(s1.useToken(noServers), "warning", "All visible checks are passing", "ACLs may hide more");
            s1.useToken(root);

            // The leader may still record a failure, so the last known state varies.
            List.of(s2, s3).forEach(Node::close);
            eventually(() -> assertThat(doctor.run("status").output()).containsPattern("\ns[23] .* failed "));
            eventually(() -> {
                Verdict verdict = verdictOfStatusAndEndpoint(s1);
                assertThat(verdict.status()).isEqualTo("unknown");
                assertThat(verdict.summary())
                        .startsWith("There is no leader, so health may be out of date. Last known");
                assertDoctorGives(verdict, s1);
            });
        }
    }

    private static void register(Node agent, String id, String status) {
        String service = """
            {"ID": "%s", "Name": "web", "Check": {"TTL": "1h"}}\
            """.formatted(id);
        if (!agent.get("/v1/agent/services").join().contains(id)) {
            assertThat(agent.put("/v1/agent/service/register", service)).isEqualTo(200);
        }
        assertThat(agent.put("/v1/agent/check/update/service:" + id, "{\"Status\": \"" + status + "\"}"))
                .isEqualTo(200);
    }

    /** Two checks depend on the test machine's load and JDK. The report's exit code must match its worst check. */
    private static void awaitNoProblem(Doctor doctor) {
        eventually(() -> assertThat(doctor.report())
                .filteredOn(each -> !List.of("gc", "runtime").contains(each.id()))
                .allMatch(each -> each.level().equals("ok")));
    }

    /** Autopilot removes a read replica without waiting for it to restart. */
    @Test
    @Cures(Problem.SERVER_MISSING)
    void lostServerStaysVisibleInAManualSetup() throws Exception {
        String root = UUID.randomUUID().toString();
        String common = """
            server = true
            autopilot { cleanup_dead_servers = true }
            gossip_lan { probe_interval = "300ms", probe_timeout = "200ms" }
            acl { enabled = true, default_policy = "deny", tokens { initial_management = "%1$s", agent = "%1$s" } }
            """.formatted(root);
        try (Node s1 = new Node(directory, "s1", "127.0.0.1");
                Node s2 = new Node(directory, "s2", "127.0.0.2")) {
            s1.configure("role", common + "bootstrap_expect = 1").useToken(root).start();
            s2.configure("role", common + "read_replica = true").retryJoin(s1).start();
            Doctor doctor = s1.doctor();
            String reader = createToken(doctor, "reader", READ_CATALOG);
            awaitReplica(s1);

            lose(s2, s1);
            assertThat(doctor.run("status").output()).containsPattern("\ns2 .* missing ");
            awaitVerdictWithoutDoctor(s1.useToken(reader), "warning", MISSING, HIDDEN);
            var servers = s1.doctor().run("status", "consul");
            assertThat(servers.status()).isEqualTo(1);
            assertThat(servers.output())
                    .startsWith("consul is degraded: 1 of 1 remaining instances pass. " + MISSING + ".\n")
                    .containsPattern("\ns2 .* missing ");
            assertThat(s1.get("/v1/praetor/verdict").join())
                    .containsPattern("\"MissingServers\": ?\\[\\s*\"s2\"")
                    .doesNotContain("leader");
            assertThat(s1.useToken("").get("/v1/praetor/verdict").join()).doesNotContain("s2");

            // After a restart, gossip knows nothing of s2.
            awaitVerdict(s1.useToken(root).start(), "warning", MISSING);
            Fix removal = doctor.finds(Problem.SERVER_MISSING, "force-leave -prune s2");
            assertThat(doctor.report()).noneMatch(each -> each.knownProblems().contains(Problem.TOO_FEW_SERVERS));
            removal.run();
            removal.clears();
            awaitVerdict(s1, "passing", PASSING);

            s2.start();
            awaitReplica(s1);
            lose(s2, s1);
            s2.useToken(root).start();
            awaitReplica(s1);

            // A server that returned and then left is not lost.
            leave(s2);
            awaitRemoval(s1);
            awaitVerdict(s1, "passing", PASSING);
        }
    }

    @Test
    void onlyAServerThatDidNotLeaveIsMissingFromAClusterFromInit() throws Exception {
        String common = """
            autopilot { cleanup_dead_servers = true }
            gossip_lan { probe_interval = "300ms", probe_timeout = "200ms" }
            """;
        try (Node s1 = new Node(directory, "s1", "127.0.0.1");
                Node s2 = new Node(directory, "s2", "127.0.0.2")) {
            s1.configure("role", common).init().start();
            Doctor doctor = s1.doctor();
            s2.configure("role", common + "read_replica = true")
                    .join(s1, doctor.prepare("join-token", "create", "-server"))
                    .start();
            awaitReplica(s1);

            leave(s2);
            awaitRemoval(s1);
            doctor.finds(Problem.SERVER_NOT_REVOKED, "force-leave -prune s2");
            awaitVerdict(s1, "passing", PASSING);

            // Having left once does not excuse a later crash.
            s2.start();
            awaitReplica(s1);
            String snapshot = directory.resolve("before.snap").toString();
            doctor.prepare("snapshot", "save", snapshot);
            lose(s2, s1);
            doctor.prepare("snapshot", "restore", snapshot);
            awaitRemoval(s1);
            awaitVerdict(s1, "warning", MISSING);

            Fix removal = doctor.finds(Problem.SERVER_MISSING, "force-leave -prune s2");
            removal.run();
            removal.clears();
            awaitVerdict(s1, "passing", PASSING);
        }
    }

    private static void awaitReplica(Node leader) {
        eventually(() -> assertThat(leader.doctor().run("status").output())
                .startsWith(PASSING)
                .containsPattern("\ns2 .* non-voter +healthy"));
    }

    private static void leave(Node server) {
        server.doctor().run("leave").assertSuccess();
        server.close();
    }

    private static void lose(Node server, Node leader) {
        server.close();
        awaitRemoval(leader);
        awaitVerdict(leader, "warning", MISSING);
    }

    private static void awaitRemoval(Node leader) {
        eventually(() -> assertThat(leader.doctor().prepare("catalog", "nodes")).doesNotContain("\ns2"));
    }

    private record Verdict(String status, String summary) {
        Verdict(String status, List<String> sentences) {
            this(status, String.join(". ", sentences) + ".");
        }

        static Verdict of(@Nullable Object json) {
            return new Verdict(Fields.text(Fields.object(json), "Status"), Fields.text(Fields.object(json), "Summary"));
        }
    }

    /** Waits until all three give this verdict. */
    static void awaitVerdict(Node agent, String status, String... sentences) {
        Verdict expected = new Verdict(status, List.of(sentences));
        eventually(() -> {
            assertThat(verdictOfStatusAndEndpoint(agent)).isEqualTo(expected);
            assertDoctorGives(expected, agent);
        });
    }

    /** Like {@link #awaitVerdict}, for a token that may not run {@code doctor}. */
    private static void awaitVerdictWithoutDoctor(Node agent, String status, String... sentences) {
        eventually(
                () -> assertThat(verdictOfStatusAndEndpoint(agent)).isEqualTo(new Verdict(status, List.of(sentences))));
        var denied = agent.doctor().run("doctor");
        assertThat(denied.status()).isEqualTo(2);
        assertThat(denied.output()).contains("operator:read").doesNotContain("passing");
    }

    private static Verdict verdictOfStatusAndEndpoint(Node agent) {
        String body = agent.get("/v1/praetor/verdict").join();
        assertThat(body).startsWith("{");
        Map<String, @Nullable Object> banner = Fields.object(JsonTree.parse(body.getBytes(UTF_8)));
        Verdict verdict = new Verdict(Fields.text(banner, "Status"), Fields.strings(banner, "Summary"));
        var result = agent.doctor().run("status");
        assertThat(result.output()).startsWith(verdict.summary() + "\n");
        assertThat(result.status()).isEqualTo(Map.of("passing", 0, "warning", 1).getOrDefault(verdict.status(), 2));
        return verdict;
    }

    private static void assertDoctorGives(Verdict expected, Node agent) {
        assertThat(agent.doctor().run("doctor", "-format=json").output()).contains(expected.summary());
        String json = agent.doctor().run("doctor", "-format=json").output();
        assertThat(json).startsWith("[");
        Map<String, @Nullable Object> first =
                Fields.objects(JsonTree.parse(json.getBytes(UTF_8))).getFirst();
        assertThat(Verdict.of(first.get("Verdict"))).isEqualTo(expected);
    }
}
