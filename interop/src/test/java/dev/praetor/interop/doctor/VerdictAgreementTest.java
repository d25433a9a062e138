package dev.praetor.interop.doctor;

import static dev.praetor.interop.doctor.Doctor.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.doctor.Doctor.Fix;
import dev.praetor.model.doctor.Problem;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code status}, the web UI's endpoint and {@code doctor} agree on a server that autopilot has removed. */
@Tag("slow")
final class VerdictAgreementTest {
    private static final String MISSING = "1 server is missing";
    private static final String PASSING = "All checks are passing";

    @TempDir
    private Path directory;

    /** Autopilot removes a read replica without waiting for it to restart. */
    @Test
    @Cures(Problem.SERVER_MISSING)
    void lostServerStaysVisibleInAManualSetup() throws Exception {
        String root = UUID.randomUUID().toString();
        String reader = UUID.randomUUID().toString();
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
            String rules = "node_prefix \"\" { policy = \"read\" } service_prefix \"\" { policy = \"read\" }";
            doctor.prepare("acl", "policy", "create", "-name=reader", "-rules=" + rules);
            doctor.prepare("acl", "token", "create", "-policy-name=reader", "-secret=" + reader);
            awaitReplica(s1);

            lose(s2, s1);
            assertThat(doctor.run("status").output()).containsPattern("\ns2 .* missing ");
            awaitVerdict(s1.useToken(reader), 1, "warning", MISSING);
            assertThat(s1.get("/v1/praetor/verdict").join())
                    .containsPattern("\"MissingServers\": ?\\[\\s*\"s2\"")
                    .doesNotContain("leader");
            assertThat(s1.useToken("").get("/v1/praetor/verdict").join()).doesNotContain("s2");

            // After a restart, gossip knows nothing of s2.
            awaitVerdict(s1.useToken(root).start(), 1, "warning", MISSING);
            Fix removal = doctor.finds(Problem.SERVER_MISSING, "force-leave -prune s2");
            assertThat(doctor.report()).noneMatch(each -> each.knownProblems().contains(Problem.TOO_FEW_SERVERS));
            removal.run();
            removal.clears();
            awaitVerdict(s1, 0, "passing", PASSING);

            s2.start();
            awaitReplica(s1);
            lose(s2, s1);
            s2.useToken(root).start();
            awaitReplica(s1);

            // A server that returned and then left is not lost.
            leave(s2);
            awaitRemoval(s1);
            awaitVerdict(s1, 0, "passing", PASSING);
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
            awaitVerdict(s1, 0, "passing", PASSING);

            // Having left once does not excuse a later crash.
            s2.start();
            awaitReplica(s1);
            String snapshot = directory.resolve("before.snap").toString();
            doctor.prepare("snapshot", "save", snapshot);
            lose(s2, s1);
            doctor.prepare("snapshot", "restore", snapshot);
            awaitRemoval(s1);
            awaitVerdict(s1, 1, "warning", MISSING);

            Fix removal = doctor.finds(Problem.SERVER_MISSING, "force-leave -prune s2");
            removal.run();
            removal.clears();
            awaitVerdict(s1, 0, "passing", PASSING);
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
        awaitVerdict(leader, 1, "warning", MISSING);
    }

    private static void awaitRemoval(Node leader) {
        eventually(() -> assertThat(leader.doctor().prepare("catalog", "nodes")).doesNotContain("\ns2"));
    }

    /** Waits until {@code status} and the endpoint both give a verdict of one sentence. */
    static void awaitVerdict(Node agent, int exitCode, String status, String sentence) {
        eventually(() -> {
            var result = agent.doctor().run("status");
            assertThat(result.output()).startsWith(sentence + ".\n");
            assertThat(result.status()).isEqualTo(exitCode);
            assertThat(agent.get("/v1/praetor/verdict").join())
                    .startsWith("{\"Status\":\"" + status + "\",\"Summary\":[\"" + sentence + "\"]");
        });
    }
}
