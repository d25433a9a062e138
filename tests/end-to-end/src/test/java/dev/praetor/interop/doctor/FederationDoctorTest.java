package dev.praetor.interop.doctor;

import static dev.praetor.interop.doctor.Doctor.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.doctor.Doctor.Fix;
import dev.praetor.model.doctor.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scenarios of two federated datacenters, with the series that the alerts read. They share the servers, so their order matters. */
@Tag("slow")
@Tag("soak")
final class FederationDoctorTest {
    private static final String READS =
            "acl = \"write\" service_prefix \"\" { policy = \"read\", intentions = \"read\" }";

    @TempDir
    private Path directory;

    private Node server(String name, String datacenter, boolean bootstrap) throws IOException {
        return new Node(directory, name, "127.0.0.1").useToken("root").configure("role", """
            server = true
            bootstrap = %s
            datacenter = "%s"
            primary_datacenter = "dc1"
            retry_interval_wan = "1s"
            acl {
              enabled = true, default_policy = "deny", enable_token_persistence = true
              tokens { initial_management = "root", agent = "root" }
            }
            """.formatted(
                        bootstrap, datacenter));
    }

    @Test
    @Cures({
        Problem.PRIMARY_UNREACHABLE,
        Problem.REPLICATION_STOPPED,
        Problem.MESH_CA_FAILING,
        Problem.DATACENTER_UNREACHABLE,
        Problem.AGENT_TOKEN_EXPIRING,
        Problem.AGENT_TOKEN_REJECTED,
        Problem.RENEWAL_FAILING
    })
    void federation() throws Exception {
        try (Node primary = server("p1", "dc1", true).start();
                Node secondary = server("s1", "dc2", true);
                Node follower = server("s2", "dc2", false).retryJoin(secondary)) {
            ownTokens(primary);
            secondary
                    .configure("wan", "retry_join_wan = [\"127.0.0.1:%d\"]".formatted(primary.port("serf_wan")))
                    .start();
            follower.start();
            replication(primary, secondary, follower);
            lostPrimary(primary, secondary, follower);
            lostSecondary(primary, secondary, follower);
        }
    }

    /** Has its own servers, because the restart may change the leader. */
    @Test
    @Cures(Problem.SERVER_WITHOUT_ROUTE)
    void serverOutsideTheWanPoolIsNamedAndStillResolvesTokens() throws Exception {
        String token = "acl { tokens { replication = \"root\" } }";
        try (Node primary = server("p1", "dc1", true).start();
                Node leader = server("s1", "dc2", true).configure("token", token);
                Node follower =
                        server("s2", "dc2", false).configure("token", token).retryJoin(leader)) {
            leader.configure("wan", "retry_join_wan = [\"127.0.0.1:%d\"]".formatted(primary.port("serf_wan")))
                    .start();
            eventually(() -> assertThat(leader.get("/v1/acl/replication").join())
                    .containsPattern("\"ReplicatedIndex\": ?[1-9]"));
            eventually(() -> assertThat(leader.doctor().report())
                    .noneMatch(finding -> finding.level().equals("fail")));
            serverWithoutRoute(primary, leader, follower);
        }
    }

    private static void serverWithoutRoute(Node primary, Node leader, Node follower) throws Exception {
        follower.configure("wan", "ports { serf_wan = -1 }").start();
        Fix cutOff = leader.doctor().finds(Problem.SERVER_WITHOUT_ROUTE, "Check that s2 can join the WAN pool");
        eventually(() -> assertThat(leader.doctor().run("doctor").output()).contains("s2 cannot reach dc1"));
        // The down policy would hide the nodes, without an error.
        Doctor uncached = follower.doctor(createToken(primary.doctor(), "-description=uncached"));
        eventually(() ->
                assertThat(uncached.run("catalog", "nodes", "-stale").output()).contains("s1", "s2"));
        follower.doctor().finds(Problem.SERVER_WITHOUT_ROUTE, "Check that s2");
        follower.configure("wan", "").start();
        cutOff.clears();
    }

    private static void lostPrimary(Node primary, Node secondary, Node follower) throws Exception {
        String leaf = "/v1/agent/connect/ca/leaf/web?dc=dc1";
        String index = follower.get(leaf).join().replaceFirst("(?s).*\"ModifyIndex\": ?(\\d+).*", "$1");
        primary.close();
        follower.setClockError(Duration.ofHours(70));
        CompletableFuture<String> renewed = follower.get(leaf + "&index=" + index);
        Fix renewal = follower.doctor().finds(Problem.RENEWAL_FAILING, "this agent's log");
        assertThat(renewal.message()).endsWith("renewed for web");
        eventually(() -> assertThat(follower.metrics()).containsPattern("consul_leaf_certs_cert_renewal_failure.*} 1"));
        Fix unreachable = secondary.doctor().finds(Problem.PRIMARY_UNREACHABLE, "ports 8300 and 8302");
        assertThat(secondary.doctor("uncached").run("doctor").output()).contains("503", "primary datacenter dc1");
        assertThat(secondary.get("/v1/agent/connect/ca/leaf/first").join()).contains("BEGIN CERTIFICATE");
        primary.configure("wan", "retry_join_wan = [\"127.0.0.1:%d\"]".formatted(secondary.port("serf_wan")))
                .start();
        unreachable.clears();
        assertThat(renewed.join()).contains("BEGIN CERTIFICATE");
        renewal.clears();
    }

    private static void ownTokens(Node server) {
        Doctor doctor = server.doctor();
        String series = "consul_praetor_agent_token_expiry{kind=\"dns\"} ";
        doctor.prepare("acl", "set-agent-token", "dns", createToken(doctor, "-expires-ttl=1h"));
        Fix expiring = doctor.finds(Problem.AGENT_TOKEN_EXPIRING, "acl.tokens.dns");
        assertThat(server.metrics()).contains(series + "3");
        server.setClockError(Duration.ofHours(2));
        Fix rejected = doctor.finds(Problem.AGENT_TOKEN_REJECTED, "acl.tokens.dns");
        assertThat(rejected.message()).isEqualTo("The dns token of p1 has expired or does not exist");
        assertThat(server.metrics()).contains(series + "0");
        for (Fix fix : List.of(rejected, expiring)) {
            fix.runWith("root");
            fix.clears();
            server.setClockError(Duration.ZERO);
        }
        assertThat(server.metrics()).doesNotContain(series);
    }

    private static String createToken(Doctor doctor, String flag) {
        String secret = UUID.randomUUID().toString();
        doctor.prepare("acl", "token", "create", "-service-identity=web", "-secret=" + secret, flag);
        return secret;
    }

    private static void replication(Node primary, Node leader, Node follower) {
        assertThat(follower.doctor()
                        .finds(Problem.REPLICATION_STOPPED, "on each server")
                        .message())
                .contains("acl-policies, acl-roles, config-entries (the leader has no replication token)");
        Fix stopped = leader.doctor().finds(Problem.REPLICATION_STOPPED, "acl.tokens.replication");
        assertThat(leader.metrics()).contains("consul_praetor_replication_failing{kind=\"config-entries\"} 1");
        primary.doctor()
                .prepare("acl", "policy", "create", "-name=replication", "-rules=operator = \"write\" " + READS);
        stopped.runWith(createToken(primary.doctor(), "-policy-name=replication"));
        stopped.clearsOn(follower.doctor());
        eventually(() -> assertThat(leader.metrics())
                .doesNotContain("replication_failing", "ca_failing")
                .contains("consul_praetor_federation_servers{datacenter=\"dc1\"} 1"));

        // The primary creates its root now, and the secondary requests an intermediate by itself.
        primary.doctor().prepare("acl", "policy", "update", "-name=replication", "-rules=operator = \"read\" " + READS);
        primary.doctor().prepare("connect", "ca", "get-config");
        Fix intermediate = follower.doctor().finds(Problem.MESH_CA_FAILING, "operator:write");
        assertThat(leader.metrics()).contains("consul_praetor_mesh_ca_failing 1");

        primary.doctor().prepare("acl", "policy", "update", "-name=replication", "-rules=operator = \"read\"");
        assertThat(follower.doctor()
                        .finds(Problem.REPLICATION_STOPPED, "rejected")
                        .message())
                .contains("lacks permission");
        primary.doctor()
                .prepare("acl", "policy", "update", "-name=replication", "-rules=operator = \"write\" " + READS);
        stopped.clears();
        intermediate.clears();
    }

    private static void lostSecondary(Node primary, Node leader, Node follower) {
        eventually(() ->
                assertThat(primary.metrics()).contains("consul_praetor_federation_servers{datacenter=\"dc2\"} 2"));
        follower.close();
        leader.close();
        Fix gone = primary.doctor().finds(Problem.DATACENTER_UNREACHABLE, "force-leave -wan -prune s1.dc2");
        assertThat(gone.message()).contains("dc2");
        gone.run();
        primary.doctor().prepare("force-leave", "-wan", "-prune", "s2.dc2");
        gone.clears();
    }
}
