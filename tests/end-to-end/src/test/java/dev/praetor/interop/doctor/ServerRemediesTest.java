package dev.praetor.interop.doctor;

import static dev.praetor.interop.doctor.Doctor.eventually;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.MountingLauncher;
import dev.praetor.interop.agent.TestAgent;
import dev.praetor.interop.doctor.Doctor.Fix;
import dev.praetor.interop.fault.cluster.FaultLibrary;
import dev.praetor.model.doctor.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the advice about servers: their files, their quorum and their certificates. */
@Tag("slow")
@Tag("soak")
final class ServerRemediesTest extends RemedyScenarios {
    private static final String REPAIR = "operator raft repair";

    @Test
    void filesOfTheOnlyServer() throws Exception {
        Files.delete(Path.of(find("delete (\\S+) and start again", offlineForTooLong(s1))));
        assertHasData(s1.start());

        String keyring = damage(s1, "data/serf/local.keyring");
        Files.delete(Path.of(find("(/\\S+); delete the file and start again", keyring)));
        assertHasData(s1.start());

        for (String file : List.of("data/consensus/raft_meta", "data/consensus/cluster")) {
            doctor.confirm(doctor.follow(damage(s1, file), REPAIR + " -keep-data"));
            assertHasData(s1.start());
        }

        assertThat(damage(s1, "data/node-id")).contains("delete the file and start again: the log then lists the IDs");
        Files.delete(s1.file("data/node-id"));
        String listed = logUntil(s1, "write its old ID into that file");
        Files.writeString(s1.file("data/node-id"), find("configuration=\\W*([0-9a-f-]{36})", listed));
        assertHasData(s1.start());

        s1.awaitFirstSnapshot();
        doctor.prepare("kv", "put", "last", "last-value");
        s1.close();
        Path log = s1.logWith("last-value");
        String entries = Files.readString(log, ISO_8859_1);
        Files.writeString(log, entries.substring(0, entries.indexOf("last-value")), ISO_8859_1);
        assertThat(doctor.confirm(doctor.follow(s1.failToStart(), REPAIR + " -keep-data")))
                .contains("the missing writes are lost");
        assertHasData(s1.start());

        s1.close();
        doctor.confirm(doctor.run("operator", "raft", "repair", s1.file("data").toString()));
        String waiting = logUntil(s1, "cannot repair the Raft data");
        assertThat(waiting).doesNotContain("raft recover");
        doctor.confirm(doctor.follow(waiting, REPAIR + " -keep-data"));
        assertHasData(s1.start());
    }

    @Test
    void serversThatReturn() throws Exception {
        Node s2 = node("s2").joinAsServer(s1).start();
        Node s3 = node("s3").joinAsServer(s1).start();
        awaitVoter(s2, "s2");
        awaitVoter(s3, "s3");

        // The first server has no retry_join, and must not create another cluster.
        assertThat(offlineForTooLong(s1)).contains("move its data directory aside and let it join as a new server");
        s1.emptyDataDirectory();
        awaitVoter(s1.start(), "s1");

        String peers = doctor.follow(damage(s2, "data/node-id"), "operator raft list-peers")
                .assertSuccess();
        Files.writeString(s2.file("data/node-id"), find("\ns2 +(\\S+)", peers));
        awaitVoter(s2.start(), "s2");

        s2.awaitFirstSnapshot();
        s2.close();
        s2.moveAway(List.of("data/consensus/mark", "data/consensus/snapshots", "data/consensus/log/CURRENT"));
        doctor.follow(s2.failToStart(), REPAIR + " -yes").assertSuccess();
        awaitVoter(s2.start(), "s2");

        s2.close();
        Files.writeString(s2.file("data/consensus/cluster"), "garbage");
        String data = s2.file("data").toString();
        String source = find(
                "set -cluster-id to the first line of (\\S+) on another server",
                doctor.run("operator", "raft", "repair", "-keep-data", data).output());
        String id = Files.readAllLines(s1.file("data/" + source)).getFirst();
        doctor.confirm(doctor.run("operator", "raft", "repair", "-keep-data", "-cluster-id=" + id, data));
        awaitVoter(s2.start(), "s2");

        revoke(s3, "s3");
        joinAgain(s3, logUntil(s3, "is revoked"), true);
        awaitVoter(s3.start(), "s3");

        s2.close();
        s3.close();
        assertThat(recover(doctor)).contains("Empty the data directory of each lost server");
        doctor.confirm(doctor.follow(damage(s1, "data/consensus/recovery"), REPAIR + " -keep-data"));
        assertHasData(s1.start());
        s2.emptyDataDirectory();
        awaitVoter(s2.start(), "s2");
        doctor.follow(s3.failToStart(), REPAIR + " -yes").assertSuccess();
        awaitVoter(s3.start(), "s3");
    }

    @Test
    @Cures(Problem.NO_LEADER)
    void secondServer() throws Exception {
        Node s2 = node("s2").joinAsServer(s1);
        s1.close();
        s2.start();
        // Its tokens arrive with the cluster's data, so it cannot give doctor's report.
        assertThat(s2.doctor().awaitOutput("this server has not joined a cluster", "doctor"))
                .contains("start the other servers");
        s1.start();
        awaitVoter(s2, "s2");
        assertThat(s2.doctor().report()).noneMatch(each -> each.knownProblems().contains(Problem.NOT_JOINED));

        doctor.finds(Problem.NO_LEADER, "Wait for the election", () -> {
                    if (doctor.report().stream().anyMatch(each -> each.message().startsWith("The leader is"))) {
                        s1.close();
                        s2.start();
                        s1.start();
                    }
                })
                .clears();

        Node client = node("c1").joinAsClient(s1);
        assertHasData(client.start());
        client.close();
        eventually(() -> assertThat(doctor.run("members").output()).containsPattern("c1 .* failed"));
        s2.close();
        eventually(() -> assertThat(s1.get("/v1/status/leader").join()).doesNotContain(":"));
        doctor.awaitOutput("failed to revoke its certificate; try again", "force-leave", "-prune", "c1");
        assertHasData(s2.start());
        doctor.prepare("force-leave", "-prune", "c1");
        assertThat(doctor.run("force-leave", "-prune", "c1").output()).contains("No node found");

        // s1 rejects the gossip of s2, while Raft still has its vote.
        s2.configure("plaintext", "encrypt_verify_outgoing = false").start();
        String[] prune = {"force-leave", "-prune", "s2"};
        eventually(() -> assertThat(doctor.run("members").output()).containsPattern("s2 .* failed"));
        doctor.prepare("kv", "put", "needs", "both");
        doctor.follow(doctor.run(prune).output(), "operator raft remove-peer").assertSuccess();
        doctor.run(prune).assertSuccess();
        s2.close();
        doctor.prepare("kv", "put", "needs", "one");
        assertThat(doctor.prepare("operator", "raft", "list-peers")).doesNotContain("\ns2");
    }

    @Test
    void stalledDiskDuringARecovery() throws Exception {
        ExternalProgram.require("cc");
        Node s2 = node("s2").joinAsServer(s1);
        Node s3 = node("s3").joinAsServer(s1).start();
        try (TestAgent process = s2.launch(FaultLibrary.compile(directory).orElseThrow())) {
            awaitPromotion("s2");
            awaitPromotion("s3");
            s2.delaySyncs(Node.HANG);
            doctor.prepare("kv", "put", "starts", "the stall");
            s3.close();
            awaitRecoveryError("the disk of server s2 has stalled; wait until it recovers");
            s2.delaySyncs(0);
            awaitRecoveryError("quorum is not lost");
            doctor.prepare("kv", "put", "needs", "s2");

            s2.delaySyncs(Node.HANG);
            Thread write = Thread.startVirtualThread(() -> doctor.run("kv", "put", "starts", "another stall"));
            awaitRecoveryError("stop that server to give it up");
            process.kill();
            assertThat(recover(doctor)).contains("Recovered. s1 is the leader");
            write.join();
        }
        doctor.prepare("kv", "put", "needs", "only s1");
        assertHasData(s1);
    }

    private void awaitRecoveryError(String message) {
        doctor.awaitOutput(message, "operator", "raft", "recover");
    }

    @Test
    @Cures(Problem.SERVER_MISSING)
    void peersJson() throws Exception {
        Node s2 = node("s2").joinAsServer(s1).start();
        Node s3 = node("s3").joinAsServer(s1).start();
        awaitVoter(s2, "s2");
        awaitVoter(s3, "s3");
        List.of(s3, s2, s1).forEach(Node::close);
        String first = peer(s1, Files.readString(s1.file("data/node-id")));
        String both = first + "," + peer(s2, Files.readString(s2.file("data/node-id")));

        Files.delete(s1.file("data/raft/peers.info"));
        writePeers(s1, both);
        logUntil(s1, "to recover, stop the server and write it again");
        writePeers(s1, peer(s1, "s1"));
        assertThat(s1.failToStart()).contains("must be the content of a server's node-id file");
        writePeers(s1, both);
        s1.start();
        eventually(() -> assertThat(s1.file("data/raft/peers.json")).doesNotExist());
        s1.close();
        Files.writeString(s1.file("data/consensus/peers"), "garbage");
        logUntil(s1, "write peers.json again if no leader is elected");
        writePeers(s1, both);
        writePeers(s2, both);
        s1.start();
        awaitVoter(s2.start(), "s2");

        Fix missing = doctor.finds(Problem.SERVER_MISSING, "Start each server");
        awaitVoter(s3.start(), "s3");
        missing.skip().clears();

        List.of(s3, s2, s1).forEach(Node::close);
        Files.delete(s2.file("data/consensus/log/CURRENT"));
        writePeers(s2, both);
        assertThat(s2.failToStart()).contains("Delete this server's peers.json, and recover from the healthy servers");
        Files.delete(s2.file("data/raft/peers.json"));
        writePeers(s1, first);
        assertHasData(s1.start());
        awaitVoter(s2.start(), "s2");
    }

    @Test
    void peersFileThatIsAMountPoint() throws Exception {
        s1.close();
        writePeers(s1, peer(s1, Files.readString(s1.file("data/node-id"))));
        Path peers = s1.file("data/raft/peers.json");
        // A server in a container cannot delete a file that is mounted into it.
        Path launcher = MountingLauncher.write(directory, "mount --bind %1$s %1$s".formatted(peers), "");

        try (TestAgent process = s1.launch(launcher.toString())) {
            eventually(() ->
                    assertThat(process.process().isAlive()).as(process::log).isFalse());
            Files.delete(Path.of(find("please delete manually .*?: (/\\S+\\.json)", process.log())));
        }
        assertHasData(s1.start());
        doctor.prepare("kv", "put", "needs", "a leader");
    }

    @Test
    void standbyWithItsOwnData() throws Exception {
        assertThat(s1.configure("standby", "migration { from_consul = true }").failToStart())
                .contains("already has data; remove the setting");
        Files.delete(s1.file("standby.hcl"));
        assertHasData(s1.start());
        doctor.prepare("kv", "put", "needs", "a leader");
    }

    private static String peer(Node server, String id) {
        return "{\"id\": \"%s\", \"address\": \"%s\"}".formatted(id, server.address("server"));
    }

    private static void writePeers(Node server, String peers) throws IOException {
        Files.writeString(server.file("data/raft/peers.json"), "[" + peers + "]");
    }

    @Test
    void onlyAReadReplicaSurvives() throws Exception {
        Node replica = node("r1").configure("role", "read_replica = true").joinAsServer(s1);
        assertHasData(replica.start());
        eventually(() -> assertThat(replica.doctor().report())
                .anyMatch(finding -> finding.message().startsWith("The leader is")));
        s1.close();
        Fix blocked = replica.doctor().finds(Problem.RECOVERY_BLOCKED, "start s1");
        replica.configure("role", find("restart a read replica with (.+) and try again", blocked.message()))
                .start();
        recover(replica.doctor());
        blocked.clears();
        assertHasData(replica);
    }

    @Test
    void oldCopyOfTheFirstServer() throws Exception {
        Node s2 = node("s2").joinAsServer(s1);
        Node s3 = node("s3").joinAsServer(s1);
        s1.close();
        ExternalProgram.run(directory, Map.of(), "cp", "-a", s1.file("data").toString(), "copy");
        s1.start();
        awaitVoter(s2.start(), "s2");
        awaitVoter(s3.start(), "s3");
        s1.close();
        s2.doctor().prepare("kv", "put", "side", "majority");
        s2.close();
        s3.close();
        s1.emptyDataDirectory();
        ExternalProgram.run(
                directory, Map.of(), "cp", "-aT", "copy", s1.file("data").toString());
        s1.start().doctor().prepare("kv", "put", "side", "alone");
        s2.start();
        s3.start();

        Fix conflict = s2.doctor().finds(Problem.HISTORIES_CONFLICT, "Stop all servers of the other side");
        s1.close();
        doctor.follow(conflict.advice(), REPAIR, s1.file("data")).assertSuccess();
        awaitVoter(s1.start(), "s1");
        conflict.clears();
        assertThat(doctor.prepare("kv", "get", "-stale", "side")).isEqualTo("majority");
    }

    /** {@link SingleServerDoctorTest} has these scenarios for a manual setup. Here, later files override {@code init}'s. */
    @Test
    @Cures({
        Problem.TLS_NOT_REQUIRED,
        Problem.GOSSIP_ENCRYPTION_OPTIONAL,
        Problem.CERTIFICATE_EXPIRING,
        Problem.CERTIFICATE_EXPIRED,
        Problem.CERTIFICATE_NOT_YET_VALID,
        Problem.DNS_MISSES_AGENTLESS
    })
    void weakenedSettings() throws Exception {
        Path certificate = directory.resolve("grpc.pem");
        Path ca = Certificates.ca(directory, 365);
        Certificates.server(certificate, ca, 2);
        s1.configure("own", """
            agentless { agent_api = true }
            tls { grpc { cert_file = "%s", key_file = "%s" } }
            """.formatted(certificate, Certificates.keyOf(certificate)))
                .configure("weak", "encrypt_verify_incoming = false\ntls { internal_rpc { verify_incoming = false } }")
                .start();
        Fix tls = doctor.finds(Problem.TLS_NOT_REQUIRED, "set tls.internal_rpc.verify_incoming = true");
        Fix gossip = doctor.finds(Problem.GOSSIP_ENCRYPTION_OPTIONAL, "encrypt_verify_incoming = true");
        s1.configure("weak", "encrypt_verify_incoming = true\ntls { internal_rpc { verify_incoming = true } }")
                .start();
        tls.clears();
        gossip.clears();

        Fix expiring = doctor.finds(Problem.CERTIFICATE_EXPIRING, "Replace cert_file");
        Certificates.server(certificate, ca, 90);
        expiring.run();
        expiring.clears();

        Certificates.server(certificate, ca, 0);
        doctor.prepare("reload");
        Fix expired = doctor.finds(Problem.CERTIFICATE_EXPIRED, "Replace cert_file");
        Certificates.server(certificate, ca, 90);
        expired.run();
        expired.clears();

        Certificates.postdatedServer(certificate, ca);
        doctor.prepare("reload");
        Fix early = doctor.finds(Problem.CERTIFICATE_NOT_YET_VALID, "If it is right, replace cert_file");
        Certificates.server(certificate, ca, 90);
        early.run();
        early.clears();

        String rules = "-rules=service_prefix \"\" { policy = \"read\" } node \"s1\" { policy = \"read\" } ";
        doctor.prepare("acl", "policy", "create", "-name=dns", rules);
        String token = find("SecretID: +(\\S+)", doctor.prepare("acl", "token", "create", "-policy-name=dns"));
        doctor.prepare("acl", "set-agent-token", "dns", token);
        Fix partial = doctor.finds(Problem.DNS_MISSES_AGENTLESS, "Add this rule");
        doctor.prepare("acl", "policy", "update", "-name=dns", rules + find("token: (.+)", partial.advice()));
        partial.clears();
    }

    /** Without the file, the running server cannot renew its certificate. */
    @Test
    @Cures({Problem.RENEWAL_FAILING, Problem.RPC_CERTIFICATE_EXPIRED})
    void expiredServerCertificate() throws Exception {
        Path kept = s1.moveAway(List.of("cluster/agent-key.pem")).resolve("agent-key.pem");
        s1.setClockError(Duration.ofDays(70));
        Fix overdue = doctor.finds(Problem.RENEWAL_FAILING, "The agent keeps retrying");
        Files.move(kept, s1.file("cluster/agent-key.pem"));
        overdue.clears();

        Files.move(s1.file("cluster/agent-key.pem"), kept);
        s1.setClockError(Duration.ofDays(170));
        Fix expired = doctor.finds(Problem.RPC_CERTIFICATE_EXPIRED, "restart this server");
        s1.close();
        Files.move(kept, s1.file("cluster/agent-key.pem"));
        s1.start();
        expired.clears();
    }

    /** {@link DoctorTest} has these scenarios for a manual setup. */
    @Test
    @Cures({Problem.CLOCK_SKEW, Problem.SETTINGS_DIFFER, Problem.SETTING_OVERRIDDEN, Problem.VERSIONS_DIFFER})
    void serversThatDisagree() throws Exception {
        Node s2 = node("s2").joinAsServer(s1);
        Fix versions;
        // Only the launcher gives an agent a version.
        try (TestAgent _ = s2.launch()) {
            versions = doctor.finds(Problem.VERSIONS_DIFFER, "Finish the upgrade");
        }
        awaitVoter(s2.start(), "s2");
        versions.run();
        versions.clears();

        s2.setClockError(Duration.ofMinutes(1));
        Fix clock = doctor.finds(Problem.CLOCK_SKEW, "Synchronize");
        s2.setClockError(Duration.ZERO);
        clock.clears();

        DoctorTest.settingsDiffer(s1, s2);
    }

    private static String recover(Doctor survivor) {
        String advice = survivor.finds(Problem.QUORUM_LOST, "raft recover").advice();
        return survivor.confirm(survivor.follow(advice, "operator raft recover"));
    }

    private static String offlineForTooLong(Node server) throws IOException {
        server.close();
        Files.writeString(server.file("data/server_metadata.json"), "{\"last_seen_unix\": 1}");
        return server.failToStart();
    }
}
