package dev.praetor.interop.doctor;

import static dev.praetor.interop.doctor.Doctor.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.DnsLookup;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import dev.praetor.interop.doctor.Doctor.Fix;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.doctor.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scenarios that need several agents. Those of one test share a cluster, so their order matters. */
@Tag("slow")
@Tag("soak")
final class DoctorTest {
    private final List<Node> nodes = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        nodes.forEach(Node::close);
    }

    private Node node(String name) throws IOException {
        nodes.add(new Node(directory, name, "127.0.0." + (nodes.size() + 1)));
        return nodes.getLast();
    }

    @Test
    @Cures({
        Problem.NO_GRPC_PORT, Problem.GRPC_CLOSED_TO_PEERS, Problem.DNS_WITHOUT_TOKEN, Problem.TOO_FEW_SERVERS,
        Problem.MEMBERSHIP_NOT_STORED, Problem.GOSSIP_ISOLATED, Problem.VOTERS_DOWN, Problem.SERVER_NOT_REVOKED,
        Problem.QUORUM_LOST, Problem.DNS_USES_LAST_RESULTS, Problem.REPAIR_REQUESTED
    })
    void clusterFromInit() throws Exception {
        Node s1 = node("s1");
        Node s2 = node("s2");
        Node s3 = node("s3");
        Node c1 = node("c1");
        initWithoutGrpc(s1);
        Doctor doctor = s1.doctor();

        Fix dns = doctor.finds(Problem.DNS_WITHOUT_TOKEN, "setup dns");
        dns.run();
        dns.clears();
        ownDnsToken(doctor);

        s2.join(s1, doctor.finds(Problem.TOO_FEW_SERVERS, "join-token").run()).start();
        Fix servers = doctor.finds(Problem.TOO_FEW_SERVERS, "join-token");
        s3.join(s1, servers.run()).start();
        servers.clears();

        c1.join(s1, doctor.prepare("join-token", "create"));
        Path obstacle = Files.createDirectories(c1.file("cluster/servers/obstacle"));
        Fix files = c1.start().doctor().finds(Problem.MEMBERSHIP_NOT_STORED, c1.file("cluster") + " writable");
        Files.delete(obstacle);
        Files.delete(c1.file("cluster/servers"));
        files.clears();
        // If the server is slow, the agent decides from its ACL cache, and responds with 503 for a token that it lacks.
        c1.doctor("").run("members");
        assertThat(c1.doctor("").run("doctor").output()).contains("403", "operator:read");

        s3.configure("firewall", "serf_lan_allowed_cidrs = [\"127.0.0.3/32\"]").start();
        Fix gossip = s3.doctor().finds(Problem.GOSSIP_ISOLATED, "gossip port");
        s3.configure("firewall", "").start();
        gossip.clears();

        s3.close();
        Fix voters = doctor.finds(Problem.VOTERS_DOWN, "Start s3");
        s3.start();
        voters.clears();

        twoRepairsAtOnce(s1, s2, s3);

        remove(s3, "s3", doctor);
        Fix departed = doctor.finds(Problem.SERVER_NOT_REVOKED, "force-leave -prune s3");
        VerdictAgreementTest.awaitVerdict(s1, "passing", "All checks are passing");
        departed.run();
        departed.clears();

        s2.close();
        awaitStatus(doctor, "s2", "failed");
        for (Node survivor : List.of(s1, c1)) {
            survivor.doctor().finds(Problem.QUORUM_LOST, "start s2");
            eventually(() -> assertThat(survivor.doctor().report())
                    .filteredOn(finding -> !List.of("disk", "gc", "runtime").contains(finding.id()))
                    .filteredOn(finding -> !finding.level().equals("ok"))
                    .extracting(Finding::id)
                    .containsExactly("leader"));
        }
        recover(c1.doctor());

        try (TestAgent lost = s2.launch()) {
            eventually(() -> assertThat(lost.process().isAlive()).isFalse());
            assertThat(lost.awaitExit()).isEqualTo(3);
            assertThat(lost.log()).doesNotContain("choose the cluster");
            assertThat(lost.log().lines().toList().getLast()).contains("code=3", "recovered from lost quorum without");
        }

        withoutServers(s1, c1);
    }

    /** An agent's own token takes precedence, so {@code setup dns} would change nothing. */
    private static void ownDnsToken(Doctor doctor) {
        doctor.prepare("acl", "set-agent-token", "dns", UUID.randomUUID().toString());
        Fix blind = doctor.finds(Problem.DNS_WITHOUT_TOKEN, "Replace this agent's DNS token");
        String secret = UUID.randomUUID().toString();
        doctor.prepare("acl", "token", "create", "-templated-policy=builtin/dns", "-secret=" + secret);
        blind.runWith(secret);
        blind.clears();
    }

    private static void twoRepairsAtOnce(Node healthy, Node first, Node second) throws Exception {
        Doctor doctor = healthy.doctor();
        doctor.prepare("kv", "put", "before-repairs", "kept");
        for (Node server : List.of(first, second)) {
            server.close();
        }
        for (Node server : List.of(first, second)) {
            doctor.prepare(
                    "operator", "raft", "repair", "-yes", server.file("data").toString());
            server.start();
        }
        eventually(() -> assertThat(doctor.run("status").output())
                .contains("s2 does not vote", "s3 does not vote", "quorum is lost", "raft repair -keep-data")
                .doesNotContain("raft recover"));
        Fix requested = doctor.finds(Problem.REPAIR_REQUESTED, "Stop s2");
        first.close();
        assertThat(requested.confirmWith(first.file("data"))).contains("Cancel the requested repair");
        first.start();
        requested.clears();
        assertThat(doctor.prepare("kv", "get", "before-repairs")).isEqualTo("kept");
        eventually(() -> assertThat(second.file("data/consensus/repair")).doesNotExist());
    }

    /** A client agent authorizes the request from its ACL cache. */
    private static void withoutServers(Node server, Node client) throws Exception {
        String narrow = "aaaaaaaa-0000-4000-8000-000000000002";
        server.doctor().prepare("acl", "token", "create", "-node-identity=c1:dc1", "-secret=" + narrow);
        client.doctor(narrow).prepare("members");
        client.doctor().prepare("members");
        DnsLookup dns = new DnsLookup(client.port("dns"));
        eventually(() -> assertThat(dns.addresses("s1.node.consul")).startsWith("127."));
        server.close();
        assertThat(dns.addresses("s1.node.consul")).startsWith("127.");
        client.doctor().finds(Problem.NO_SERVER_KNOWN, "docs/operate/failures/client-agents.md#rejoin-a-client-agent");
        assertThat(client.doctor(narrow).run("doctor").output()).contains("403", "operator:read");
        assertThat(client.doctor("unknown").run("doctor").output())
                .contains("503", "Cannot check the token", "Start the servers");
        Fix outage = client.doctor().finds(Problem.DNS_USES_LAST_RESULTS, "Start the servers");
        server.start();
        outage.clears();
    }

    /** Starts with the files that 0.3.0 wrote. The second client address keeps the fixed port 8502 from other tests. */
    private static void initWithoutGrpc(Node server) throws Exception {
        server.configure("grpc", """
            client_addr = "127.0.56.1"
            addresses { http = "127.0.0.1" }
            ports { grpc_tls = %d }
            """.formatted(server.port("grpc_tls"))).init();
        Path settings = server.file("cluster.json");
        Files.writeString(settings, Files.readString(settings).replaceAll("\"grpc_tls\": \".*\",", ""));
        Doctor doctor = server.start().doctor();
        Fix peers = doctor.finds(Problem.GRPC_CLOSED_TO_PEERS, "setup grpc");
        peers.run();
        server.start();
        peers.clears();

        Files.delete(server.file("cluster-grpc.json"));
        server.configure("grpc", """
            client_addr = "127.0.56.1"
            addresses { http = "127.0.0.1" }
            ports { grpc_tls = -1 }
            """).start();
        Fix sidecars = doctor.finds(Problem.NO_GRPC_PORT, "setup grpc");
        sidecars.run();
        server.start();
        sidecars.clears();
    }

    @Test
    @Cures(Problem.UPGRADE_UNFINISHED)
    void upgradedCluster() throws Exception {
        Node s1 = node("server-one")
                .configure("role", "server = true\nbootstrap = true\nserver_rejoin_age_max = \"876000h\"");
        unpackReleasedServer(s1.file("data"));
        s1.start();
        node("s2").configure("role", "server = true").retryJoin(s1).start();

        Fix upgrade = s1.doctor().finds(Problem.UPGRADE_UNFINISHED, "finish-upgrade");
        assertThat(upgrade.run()).startsWith("Finished the upgrade");
        upgrade.clears();
        assertThat(s1.doctor().prepare("operator", "finish-upgrade")).isEqualTo("The upgrade is already finished");
    }

    private static void unpackReleasedServer(Path data) throws IOException {
        String prefix = "server/";
        try (ZipInputStream zip = new ZipInputStream(
                Objects.requireNonNull(DoctorTest.class.getResourceAsStream("/released/0.1.0.zip")))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                // The gossip files hold a key that the other server lacks.
                if (!entry.isDirectory()
                        && entry.getName().startsWith(prefix)
                        && !entry.getName().contains("/serf/")) {
                    Path file = data.resolve(entry.getName().substring(prefix.length()));
                    Files.createDirectories(file.getParent());
                    Files.write(file, zip.readAllBytes());
                }
            }
        }
    }

    @Test
    @Cures({
        Problem.NO_SERVER_KNOWN,
        Problem.NOT_JOINED,
        Problem.NO_LEADER,
        Problem.TOO_FEW_SERVERS,
        Problem.VERSIONS_DIFFER,
        Problem.CLOCK_SKEW,
        Problem.SETTINGS_DIFFER,
        Problem.SETTING_OVERRIDDEN,
        Problem.SERVERS_UNREACHABLE,
        Problem.QUORUM_LOST,
        Problem.RECOVERY_BLOCKED
    })
    void manualCluster() throws Exception {
        String first = "server = true\nbootstrap_expect = 2";
        Node s1 = node("s1").configure("role", first);
        Node s2 = node("s2").configure("role", first).retryJoin(s1);
        Node s3 = node("s3").configure("role", "server = true").retryJoin(s1);
        Node c1 = node("c1").retryJoin(s1).start();
        Doctor doctor = s1.doctor();

        Fix alone = c1.doctor().finds(Problem.NO_SERVER_KNOWN, "Start the servers");
        assertThat(c1.doctor().report()).extracting(Finding::id).doesNotContain("quorum", "clock", "backup");
        Fix waiting = s1.start().doctor().finds(Problem.NOT_JOINED, "Start the missing servers");
        s2.start();
        waiting.clears();
        alone.clears();
        // A new cluster has no upgrade to finish.
        eventually(() -> assertThat(doctor.report())
                .extracting(Finding::id)
                .contains("quorum")
                .doesNotContain("upgrade"));

        ThrowingRunnable startElection = () -> {
            if (doctor.report().stream().anyMatch(finding -> finding.message().startsWith("The leader is"))) {
                s1.close();
                s2.start();
                s1.start();
            }
        };
        doctor.finds(Problem.NO_LEADER, "Wait for the election", startElection).clears();

        Fix servers = doctor.finds(Problem.TOO_FEW_SERVERS, "retry_join");
        Fix versions;
        // Only the launcher gives an agent a version.
        try (TestAgent _ = s3.launch()) {
            servers.clears();
            versions = doctor.finds(Problem.VERSIONS_DIFFER, "Finish the upgrade");
        }
        s3.start();
        versions.run();
        versions.clears();

        s3.setClockError(Duration.ofMinutes(1));
        Fix clock = doctor.finds(Problem.CLOCK_SKEW, "Synchronize");
        s3.setClockError(Duration.ZERO);
        clock.clears();

        settingsDiffer(s1, s3);

        c1.configure(
                        "tls",
                        "tls { internal_rpc { verify_outgoing = true, ca_file = \"%s\" } }"
                                .formatted(Certificates.ca(directory, 365)))
                .start();
        Fix unreachable = c1.doctor().finds(Problem.SERVERS_UNREACHABLE, "server port");
        c1.configure("tls", "").start();
        unreachable.clears();
        c1.close();

        // s3 returns with a configuration in which it is a voter, so that two of three voters seem to respond.
        remove(s3, "s3", doctor);
        s2.close();
        s3.start();
        eventually(() -> assertThat(s3.doctor().run("members").output()).containsPattern("s1 .* alive"));
        recover(s3.doctor());

        Node replica = node("r1")
                .configure("role", "server = true\nread_replica = true")
                .retryJoin(s1)
                .start();
        eventually(() -> assertThat(replica.doctor().report())
                .anyMatch(finding -> finding.message().startsWith("The leader is")));
        s1.close();
        s3.close();
        Fix blocked = replica.doctor().finds(Problem.RECOVERY_BLOCKED, "start s1");
        assertThat(blocked.message()).contains("read_replica = false");
        s1.start();
        s3.start();
        blocked.clears();
    }

    @Test
    @Cures(Problem.HEARTBEATS_FAILING)
    void agentWithoutGossip() throws Exception {
        Node server = node("s1").configure("role", "server = true\nbootstrap_expect = 1");
        Node client = node("c1")
                .configure("role", "gossip_lan { enabled = false }")
                .retryJoinServerPort(server)
                .start();
        Fix heartbeats = client.doctor().finds(Problem.HEARTBEATS_FAILING, "start the servers");
        assertThat(client.doctor().report()).noneMatch(finding -> finding.fix().contains("gossip"));
        assertThat(client.doctor().run("members").output()).contains("may be incomplete");
        server.start();
        heartbeats.clears();
        eventually(() -> assertThat(server.doctor().run("members").output()).containsPattern("c1 .*:0 +alive"));
        assertThat(server.doctor().run("rtt", "c1", "c1").output()).contains("an agent without gossip has none");
    }

    @Test
    @Cures(Problem.HEARTBEAT_TOKEN_REJECTED)
    void agentWithoutGossipLosesItsToken() throws Exception {
        String root = UUID.randomUUID().toString();
        String accessor = UUID.randomUUID().toString();
        String secret = UUID.randomUUID().toString();
        String acl = "acl { enabled = true, default_policy = \"deny\", tokens { %s = \"%s\" } }";
        Node server = node("s1")
                .configure("role", "server = true\nbootstrap_expect = 1")
                .configure("acl", acl.formatted("initial_management", root))
                .useToken(root)
                .start();
        Doctor doctor = server.doctor();
        doctor.prepare("acl", "token", "create", "-node-identity=c1:dc1", "-accessor=" + accessor, "-secret=" + secret);
        Node client = node("c1")
                .configure("role", "gossip_lan { enabled = false }")
                .configure("acl", acl.formatted("agent", secret))
                .retryJoinServerPort(server)
                .useToken(root)
                .start();
        eventually(() -> assertThat(client.doctor().report())
                .anyMatch(finding -> finding.message().equals("c1 sends heartbeats to the servers")));

        doctor.prepare("acl", "token", "delete", "-accessor-id=" + accessor);
        Fix rejected = client.doctor().finds(Problem.HEARTBEAT_TOKEN_REJECTED, "set-agent-token");
        assertThat(rejected.message()).contains("ACL not found", "only another").doesNotContain(secret);
        String replacement = UUID.randomUUID().toString();
        doctor.prepare("acl", "token", "create", "-node-identity=c1:dc1", "-secret=" + replacement);
        rejected.runWith(replacement);
        rejected.clears();
        assertThat(doctor.run("members").output()).containsPattern("c1 .*:0 +alive");
    }

    static void settingsDiffer(Node first, Node second) throws Exception {
        second.configure("settings", "session_ttl_min = \"1s\"").start();
        Fix differ = second.doctor().finds(Problem.SETTINGS_DIFFER, "Set the same value");
        second.configure("settings", "");
        differ.run();
        second.start();
        differ.clears();

        first.configure("settings", "agentless { max_checks = 1000 }").doctor().prepare("reload");
        second.configure("settings", "agentless { max_checks = 5000 }").doctor().prepare("reload");
        String message = first.doctor()
                .finds(Problem.SETTING_OVERRIDDEN, "Delete the setting")
                .message();
        Node stale = message.contains("files of s1") ? first : second;
        Fix overridden = stale.doctor().finds(Problem.SETTING_OVERRIDDEN, "Delete the setting");
        stale.configure("settings", "");
        overridden.run();
        overridden.clears();
    }

    /** Removes a stopped server from Raft, as autopilot would. */
    private static void remove(Node server, String name, Doctor doctor) {
        // Raft can notice a restart before gossip does, and a late "alive" message undoes force-leave.
        awaitStatus(doctor, name, "alive");
        server.close();
        awaitStatus(doctor, name, "failed +server");
        doctor.prepare("force-leave", name);
        eventually(() ->
                assertThat(doctor.prepare("operator", "raft", "list-peers")).doesNotContain("\n" + name));
    }

    private static void awaitStatus(Doctor doctor, String name, String status) {
        eventually(() -> assertThat(doctor.run("members").output()).containsPattern(name + " .* " + status));
    }

    private static void recover(Doctor doctor) {
        Fix quorum = doctor.finds(Problem.QUORUM_LOST, "Keep the surviving servers' data");
        assertThat(quorum.run()).endsWith("run this command again with -yes.");
        doctor.run("operator", "raft", "recover", "-yes").assertSuccess();
        quorum.clears();
        ExternalProgram.Result again = doctor.run("operator", "raft", "recover", "-yes");
        assertThat(again.output()).contains("409", "quorum is not lost");
        assertThat(again.status()).isEqualTo(1);
    }

    @Test
    @Cures({Problem.CA_ROTATION_UNFINISHED, Problem.CA_EXPIRING, Problem.CA_EXPIRY_IMMINENT, Problem.CA_EXPIRED})
    void clusterCa() throws Exception {
        Node s1 = node("s1").init().start();
        Doctor doctor = s1.doctor();
        node("c1").join(s1, doctor.prepare("join-token", "create"));

        assertThat(rotate(doctor, 30, "1s").output()).contains("Timed out");
        Fix unfinished = doctor.finds(Problem.CA_ROTATION_UNFINISHED, "-remove-absent");
        unfinished.run();
        unfinished.clears();

        Fix expiring = doctor.finds(Problem.CA_EXPIRING, "tls ca rotate");
        expiring.run();
        expiring.clears();

        rotate(doctor, 5, "1m").assertSuccess();
        Fix imminent = doctor.finds(Problem.CA_EXPIRY_IMMINENT, "tls ca rotate");
        imminent.run();
        imminent.clears();

        rotate(doctor, 2, "1m").assertSuccess();
        s1.setClockError(Duration.ofDays(3));
        Fix expired = doctor.finds(Problem.CA_EXPIRED, "docs/operate/failures/rebuild.md");
        Path snapshot = directory.resolve("backup.snap");
        expired.runWith(snapshot);
        s1.close();
        Node rebuilt = node("s2").init().start();
        rebuilt.doctor().prepare("snapshot", "restore", snapshot.toString());
        expired.clearsOn(
                rebuilt.doctor(Files.readString(s1.file("management.token")).strip()));
    }

    private ExternalProgram.Result rotate(Doctor doctor, int days, String timeout) throws IOException {
        Path ca = Certificates.ca(directory, days);
        return doctor.run(
                "tls", "ca", "rotate", "-new-cert=" + ca, "-new-key=" + Certificates.keyOf(ca), "-timeout=" + timeout);
    }

    @Test
    @Cures({Problem.PEERING_FAILING, Problem.PEERING_TERMINATED})
    void peering() throws Exception {
        Node east = node("east").configure("role", "datacenter = \"east\"");
        east.configure("grpc", "ports { grpc_tls = %d }".formatted(east.port("grpc_tls")))
                .init()
                .start();
        Node dialer = node("west").init().start();
        Doctor west = dialer.doctor();
        String token = east.doctor().prepare("peering", "generate-token", "-name=west");
        west.prepare("peering", "establish", "-name=east", "-peering-token=" + token);
        eventually(
                () -> assertThat(west.prepare("peering", "read", "-name=east")).contains("ACTIVE"));

        east.close();
        Fix peering = west.finds(Problem.PEERING_FAILING, "Check that the other cluster runs");
        assertThat(peering.run()).contains("FAILING");
        assertThat(dialer.metrics()).containsPattern("consul_praetor_peering_broken.*peer_name=\"east\".* 1");
        east.start();
        peering.clears();

        east.doctor().prepare("peering", "delete", "-name=west");
        Fix terminated = west.finds(Problem.PEERING_TERMINATED, "peering delete -name east");
        terminated.run();
        terminated.clears();
        assertThat(dialer.metrics()).doesNotContain("peering_broken");
    }
}
