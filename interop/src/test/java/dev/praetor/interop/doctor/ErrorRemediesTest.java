package dev.praetor.interop.doctor;

import static dev.praetor.interop.doctor.Doctor.eventually;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.pki.Certificate;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import dev.praetor.interop.doctor.Doctor.Fix;
import dev.praetor.model.doctor.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the advice in errors, log lines and {@code status} on clusters from {@code init}. Commands and paths come from
 * the printed text. The scenarios of one test share a cluster, so their order matters.
 */
@Tag("slow")
@Tag("soak")
final class ErrorRemediesTest {
    private static final String REPAIR = "operator raft repair";

    private final List<Node> nodes = new ArrayList<>();

    @TempDir
    private Path directory;

    private Node s1;
    private Doctor doctor;

    @BeforeEach
    void init() throws Exception {
        s1 = node("s1").init().start();
        doctor = s1.doctor();
        doctor.prepare("kv", "put", "key", "kept");
    }

    @AfterEach
    void stop() {
        nodes.forEach(Node::close);
    }

    private Node node(String name) throws IOException {
        nodes.add(new Node(directory, name, "127.0.0." + (nodes.size() + 1)));
        return nodes.getLast();
    }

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
    void failingChecks() {
        assertThat(s1.put("/v1/agent/service/register", """
            {"Name": "web", "Check": {"CheckID": "is it up?", "Name": "up", "TTL": "1h"}}
            """)).isEqualTo(200);
        assertThat(s1.put(find("Send PUT (\\S+) to the agent on node s1", fixOf("web")), ""))
                .isEqualTo(200);
        doctor.prepare("status", "web");

        assertThat(s1.put("/v1/catalog/register", """
            {"Node": "external", "Address": "192.0.2.1", "Service": {"Service": "db"},
             "Check": {"Name": "up", "ServiceID": "db", "Status": "critical"}}
            """)).isEqualTo(200);
        assertThat(s1.put(find("to passing through (\\S+)\\.", fixOf("db")), """
            {"Node": "external", "SkipNodeUpdate": true, "Check": {"Name": "up", "ServiceID": "db", "Status": "passing"}}
            """))
                .isEqualTo(200);
        doctor.prepare("status", "db");

        assertThat(s1.put("/v1/catalog/register", """
            {"Node": "external", "SkipNodeUpdate": true,
             "Check": {"Name": "held", "ServiceID": "db", "Type": "session", "Definition": {"SessionName": "holder"}}}
            """)).isEqualTo(200);
        assertThat(fixOf("db")).contains("Create a session with the name that this check tracks");
        assertThat(s1.put("/v1/session/create", """
            {"Name": "holder", "Node": "external", "NodeChecks": []}
            """)).isEqualTo(200);
        doctor.prepare("status", "db");

        writeDefaults("\"praetor-flap-window\": \"1h\"");
        eventually(() -> {
            for (String result : List.of("fail", "pass")) {
                s1.put("/v1/agent/check/" + result + "/is%20it%20up%3F", "");
                doctor.run("status", "web");
            }
            assertThat(doctor.run("status", "web").output()).contains("Removing that key from the service-defaults");
        });
        writeDefaults("");
        doctor.prepare("status", "web");
    }

    private void writeDefaults(String meta) {
        assertThat(s1.put(
                        "/v1/config", "{\"Kind\": \"service-defaults\", \"Name\": \"web\", \"Meta\": {" + meta + "}}"))
                .isEqualTo(200);
    }

    @Test
    void errorsOfCommands() throws Exception {
        interruptedRollout();
        deniedConnection();
        unfinishedRotation();
        olderSnapshots();
    }

    @Test
    void encryptedSnapshot() {
        ExternalProgram.require("age");
        String recipient = ExternalProgram.run(
                        directory, Map.of(), "sh", "-ec", "age-keygen -o KEY 2>/dev/null; age-keygen -y KEY")
                .strip();
        String file = directory.resolve("backup.age").toString();
        doctor.prepare("snapshot", "save", "-recipient=" + recipient, file);
        doctor.prepare("kv", "delete", "key");

        String pipeline =
                find("\n +(age .+)", doctor.run("snapshot", "restore", file).output());
        ExternalProgram.run(
                directory, doctor.environment(), "sh", "-ec", pipeline.replace("| praetor", "| " + Executable.path()));
        assertHasData(s1);
    }

    private void interruptedRollout() throws Exception {
        doctor.prepare("kv", "put", "shop/size", "1");
        doctor.prepare("services", "register", "-name=shop");
        String index = find("ModifyIndex +(\\d+)", doctor.prepare("kv", "get", "-detailed", "shop/size"));
        eventually(() -> assertThat(s1.put("/v1/praetor/config-reports", """
            {"ServiceID": "shop", "Prefix": "shop/", "Status": "applied", "Index": %s}
            """.formatted(index)))
                .isEqualTo(200));
        Path files = Files.createDirectory(directory.resolve("shop"));
        Files.writeString(files.resolve("size"), "2");

        String flags = find("run again with (.+)", doctor.prepare("kv", "sync", files.toString(), "shop/"));
        FutureTask<String> job =
                new FutureTask<>(() -> doctor.run(("kv sync -wait=10m " + flags + " " + files + " shop/").split(" "))
                        .output());
        Thread thread = Thread.startVirtualThread(job);
        eventually(() -> assertThat(doctor.prepare("kv", "status", "shop/")).contains("pending"));
        thread.interrupt();
        doctor.follow(job.get(), "rollback").assertSuccess();
        assertThat(doctor.prepare("kv", "get", "shop/size")).isEqualTo("1");

        doctor.prepare("kv", "put", "shop/size", "3");
        String confirmation = find("run again with (.+)", doctor.prepare("rollback", "-prefix=shop/", "-to=" + index));
        doctor.run(("rollback -prefix=shop/ " + confirmation).split(" ")).assertSuccess();
        assertThat(doctor.prepare("kv", "get", "shop/size")).isEqualTo("1");
    }

    private void deniedConnection() {
        assertThat(s1.put("/v1/agent/service/register", """
            {"Name": "api", "Port": 1, "Connect": {"SidecarService": {}}}
            """)).isEqualTo(200);
        assertThat(s1.put("/v1/agent/service/register", """
            {"Name": "web", "Port": 2, "Connect": {"SidecarService": {
              "Proxy": {"Upstreams": [{"DestinationName": "api", "LocalBindPort": 3}]}}}}
            """)).isEqualTo(200);
        String[] explain = {"connect", "explain", "web", "api"};
        eventually(() -> assertThat(doctor.run(explain).output()).contains("praetor intention create"));
        doctor.follow(doctor.run(explain).output(), "intention create").assertSuccess();
        assertThat(doctor.run(explain).output()).doesNotContain("intention create");
        assertThat(doctor.prepare("intention", "check", "web", "api")).isEqualTo("Allowed");
    }

    private void unfinishedRotation() throws Exception {
        Node client = node("c1").joinAsClient(s1);
        assertThat(doctor.run("tls", "ca", "rotate", "-timeout=1s").output()).contains("Timed out");
        Path ca = Certificates.ca(directory, 20);
        String[] another = {"tls", "ca", "rotate", "-new-cert=" + ca, "-new-key=" + Certificates.keyOf(ca)};
        String conflict = doctor.run(another).output();
        client.start();
        doctor.follow(conflict, "tls ca rotate").assertSuccess();
        doctor.run(another).assertSuccess();

        String warning = logUntil(s1, "ca.pem expires on");
        assertHasData(s1.start());
        doctor.follow(warning, "tls ca rotate").assertSuccess();
        assertThat(doctor.report())
                .anyMatch(finding ->
                        finding.id().equals("certificates") && finding.level().equals("ok"));
    }

    /** The destination holds a snapshot from before the server's start, and the cluster looks empty. */
    private void olderSnapshots() throws Exception {
        Path backups = Files.createDirectory(directory.resolve("backups"));
        doctor.prepare(
                "snapshot",
                "save",
                backups.resolve("consul-1700000000000000000.snap").toString());
        Node rebuilt = node("rebuilt").configure("backup", """
            snapshot_agent {
              embedded = true
              snapshot { interval = "1s" }
              backup_destinations { local_storage = [{ path = "%s" }] }
            }
            """.formatted(backups));
        Doctor empty = rebuilt.init().start().doctor();
        eventually(() -> assertThat(empty.run("doctor").output()).contains("or write any key to start saving"));
        empty.prepare("kv", "put", "any", "key");
        eventually(() -> assertThat(empty.run("doctor").output()).contains("Every destination has a recent snapshot"));
    }

    private String fixOf(String service) {
        eventually(() -> assertThat(doctor.run("status", service).output()).contains("Fix: "));
        return doctor.run("status", service).output();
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

    @Test
    void clientAgents() throws Exception {
        Node client = node("c1").joinAsClient(s1).start();
        client.doctor().prepare("services", "register", "-name=web");
        awaitService("c1");

        assertThat(damage(client, "data/node-id")).contains("delete the file to generate a new ID");
        Files.delete(client.file("data/node-id"));
        client.start();
        String id = Files.readString(client.file("data/node-id"));
        eventually(() -> assertThat(s1.get("/v1/catalog/node/c1").join()).contains(id));
        awaitService("c1");

        String oldCa = Files.readString(s1.file("ca.pem"));
        String rotated = doctor.run("tls", "ca", "rotate").assertSuccess();
        assertThat(doctor.follow(rotated, "tls ca export").assertSuccess())
                .contains("BEGIN CERTIFICATE")
                .doesNotContain(oldCa);
        Path trust = Path.of(find("(/\\S+) is damaged; copy it from another agent", damage(client, "cluster/trust")));
        Files.copy(s1.file("cluster/trust"), trust, StandardCopyOption.REPLACE_EXISTING);
        assertHasData(client.start());

        revoke(client, "c1");
        joinAgain(client, logUntil(client, "is revoked"), false);
        assertHasData(client.start());
        awaitService("c1");

        client.configure("name", "node_name = \"c2\"");
        String ignored = logUntil(client, "To rename it, remove the node and join it again with -node");
        revoke(client.start(), "c1");
        joinAgain(client, ignored, false, "-node=c2");
        assertHasData(client.start());
        awaitService("c2");
    }

    @Test
    void registrationsOfClientAgents() throws Exception {
        Node client = node("c1").joinAsClient(s1).start();
        client.doctor().prepare("services", "register", "-name=web");
        awaitService("c1");

        // With ACLs, an agent that gossips gets only the gossip error, which has no advice.
        Node clone =
                node("c2").configure("gossip", "gossip_lan { enabled = false }").joinAsClient(s1);
        Files.copy(
                client.file("data/node-id"),
                Files.createDirectories(clone.file("data")).resolve("node-id"));
        assertThat(logUntil(clone, "no server accepts this agent's heartbeats"))
                .contains("cloned", "delete the node-id file");
        Files.delete(clone.file("data/node-id"));
        clone.start();
        eventually(() -> assertThat(doctor.prepare("catalog", "nodes")).contains("\nc1 ", "\nc2 "));

        client.close();
        try (Stream<Path> services = Files.list(client.file("data/services"))) {
            Files.writeString(services.findFirst().orElseThrow(), "garbage");
        }
        try (TestAgent process = client.launch()) {
            eventually(() -> assertThat(process.log()).contains("Delete the file and register the affected service"));
            Files.delete(Path.of(find("Delete the file.* file=(\\S+)", process.log())));
            client.doctor().prepare("services", "register", "-name=web");
            awaitService("c1");

            doctor.follow(s1.get("/v1/praetor/explain/listing?node=c1&id=web").join(), "services deregister")
                    .assertSuccess();
            eventually(() -> assertThat(doctor.prepare("catalog", "services")).doesNotContain("web"));

            client.doctor()
                    .follow(s1.get("/v1/praetor/explain/listing?node=c1").join(), "leave")
                    .assertSuccess();
            process.awaitExit();
            eventually(() -> assertThat(doctor.prepare("catalog", "nodes")).doesNotContain("\nc1 "));
        }
    }

    @Test
    void expiredClientCertificate() throws Exception {
        s1.configure("lifetime", "enrollment { cert_ttl = \"30s\" }");
        doctor.prepare("reload");
        Node client = node("c1");
        eventually(() -> {
            client.moveAway(List.of("cluster.json", "cluster", "ca.pem").stream()
                    .filter(name -> Files.exists(client.file(name)))
                    .toList());
            assertThat(expiry(client.joinAsClient(s1))).isBefore(Instant.now().plusSeconds(31));
        });
        s1.configure("lifetime", "enrollment { cert_ttl = \"1h\" }");
        doctor.prepare("reload");
        eventually(() -> assertThat(expiry(client)).isBefore(Instant.now()));

        try (TestAgent process = client.launch()) {
            eventually(() -> assertThat(process.log()).contains("the certificate expired at", "#expired-certificates"));
            assertThat(process.log()).doesNotContain("run reload");
            process.kill();
            joinAgain(client, process.log(), false);
        }
        assertHasData(client.start());
    }

    private static Instant expiry(Node node) throws IOException {
        return Certificate.parse(Files.readString(node.file("cluster/agent-key.pem")))
                .notAfter();
    }

    /** {@link SingleServerDoctorTest} has these scenarios for a manual setup. Here, later files override {@code init}'s. */
    @Test
    @Cures({
        Problem.TLS_NOT_REQUIRED,
        Problem.GOSSIP_ENCRYPTION_OPTIONAL,
        Problem.CERTIFICATE_EXPIRING,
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
    @Cures(Problem.RPC_CERTIFICATE_EXPIRED)
    void expiredServerCertificate() throws Exception {
        Path kept = s1.moveAway(List.of("cluster/agent-key.pem")).resolve("agent-key.pem");
        s1.setClockError(Duration.ofDays(100));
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

    /** {@link DoctorTest} has these scenarios for a manual setup. */
    @Test
    @Cures({Problem.AGENT_TOKEN_REJECTED, Problem.HEARTBEATS_FAILING, Problem.AGENT_TOKEN_EXPIRING})
    void agentWithoutGossip() throws Exception {
        Node client =
                node("c1").configure("gossip", "gossip_lan { enabled = false }").joinAsClient(s1);
        assertHasData(client.start());
        String accessor = UUID.randomUUID().toString();
        client.doctor().prepare("acl", "set-agent-token", "agent", nodeToken("-accessor=" + accessor));
        doctor.prepare("acl", "token", "delete", "-accessor-id=" + accessor);
        Fix rejected = client.doctor().finds(Problem.AGENT_TOKEN_REJECTED, "set-agent-token");
        rejected.runWith(nodeToken("-expires-ttl=1h"));
        rejected.clears();

        Fix expiring = client.doctor().finds(Problem.AGENT_TOKEN_EXPIRING, "set-agent-token agent");
        expiring.runWith(nodeToken());
        expiring.clears();
        assertHasData(client.start());
        assertThat(client.doctor().report())
                .as("init and join persist the token")
                .anyMatch(
                        finding -> finding.id().equals("acl") && finding.level().equals("ok"));

        s1.close();
        Fix heartbeats = client.doctor().finds(Problem.HEARTBEATS_FAILING, "start the servers");
        s1.start();
        heartbeats.clears();
    }

    private String nodeToken(String... flags) {
        List<String> command = new ArrayList<>(List.of("acl", "token", "create", "-node-identity=c1:dc1"));
        command.addAll(List.of(flags));
        return find("SecretID: +(\\S+)", doctor.prepare(command.toArray(String[]::new)));
    }

    @Test
    void clonedMachineWithoutGossip() throws Exception {
        String noGossip = "gossip_lan { enabled = false }";
        Node original = node("c1").configure("gossip", noGossip).joinAsClient(s1);
        assertHasData(original.start());
        Node clone = node("clone").configure("gossip", noGossip).configure("name", "node_name = \"c1\"");
        // Private addresses repeat, so a clone can have even the original's address.
        clone.configure("network", "advertise_addr = \"127.0.0.2\"");
        ExternalProgram.run(directory, Map.of(), "sh", "-ec", """
            cp -a c1/cluster c1/ca.pem c1/data clone
            sed 's|/c1/|/clone/|' c1/cluster.json > clone/cluster.json
            """);

        String conflict = logUntil(clone, "which also has this agent's node ID");
        assertThat(conflict).contains("delete the node-id file");
        Files.delete(clone.file("data/node-id"));
        joinAgain(clone.configure("name", "node_name = \"c2\""), conflict, false, "-node=c2");
        assertHasData(clone.useToken(s1.token()).start());
        for (String name : List.of("c1", "c2")) {
            eventually(() -> assertThat(doctor.run("members").output()).containsPattern(name + " .* alive"));
        }
    }

    private void revoke(Node node, String name) {
        eventually(() -> assertThat(doctor.run("members").output()).containsPattern(name + " .* alive"));
        assertThat(doctor.run("force-leave", "-prune", name).output())
                .contains("stop its agent, and try again once it is listed as failed or left");
        node.close();
        eventually(() -> assertThat(doctor.run("members").output()).containsPattern(name + " .* (failed|left)"));
        doctor.prepare("force-leave", "-prune", name);
    }

    /** The advice names only the command, whose own error then says how to prepare the machine. */
    private void joinAgain(Node node, String advice, boolean server, String... flags) throws IOException {
        assertThat(advice).containsPattern("join (it|the cluster) again");
        List<String> command = new ArrayList<>(List.of("join", node.configFlag()));
        command.addAll(List.of(flags));
        command.add(doctor.prepare("join-token", "create", "-server=" + server));
        String[] join = command.toArray(String[]::new);

        String steps = doctor.run(join).output();
        node.moveAway(List.of(find("delete (.+?) from /", steps).split(", | and ")));
        if (server) {
            assertThat(steps).contains("On a server, move the contents of that directory");
            node.emptyDataDirectory();
        } else {
            String gossip = "data/" + find("On a client agent, also delete any (\\S+) from the data directory", steps);
            node.moveAway(Files.exists(node.file(gossip)) ? List.of(gossip) : List.of());
        }
        if (flags.length > 0) {
            Files.deleteIfExists(node.file("data/" + find("For a new node name, delete (\\S+)", steps)));
        }
        doctor.prepare(join);
    }

    private static String recover(Doctor survivor) {
        String advice = survivor.finds(Problem.QUORUM_LOST, "raft recover").advice();
        return survivor.confirm(survivor.follow(advice, "operator raft recover"));
    }

    /** Stops an agent, overwrites a file, and returns the error of the next start. */
    private static String damage(Node node, String file) throws IOException {
        node.close();
        Files.writeString(node.file(file), "garbage");
        return node.failToStart();
    }

    private static String offlineForTooLong(Node server) throws IOException {
        server.close();
        Files.writeString(server.file("data/server_metadata.json"), "{\"last_seen_unix\": 1}");
        return server.failToStart();
    }

    /** Runs an agent until it logs a message, and returns that line. */
    private static String logUntil(Node node, String message) {
        try (TestAgent process = node.launch()) {
            eventually(() -> assertThat(process.log()).contains(message));
            return find("(.*" + Pattern.quote(message) + ".*)", process.log());
        }
    }

    private static String find(String pattern, String text) {
        Matcher match = Pattern.compile(pattern).matcher(text);
        assertThat(match.find()).as("%s in %s", pattern, text).isTrue();
        return match.group(1);
    }

    private static void assertHasData(Node node) {
        assertThat(node.doctor().prepare("kv", "get", "key")).isEqualTo("kept");
    }

    private void awaitService(String node) {
        eventually(() -> assertThat(s1.get("/v1/health/service/web?passing").join())
                .containsPattern("\"Node\": ?\"" + node + "\""));
    }

    /** Waits until a server votes under its current ID, and has the same state as the others. */
    private static void awaitVoter(Node server, String name) throws IOException {
        String id = Files.readString(server.file("data/node-id"));
        eventually(() -> {
            assertThat(server.doctor().run("operator", "raft", "list-peers").output())
                    .containsPattern("\n" + name + " +" + id + " .* true ");
            assertThat(server.doctor().run("operator", "raft", "verify").output())
                    .contains(name + " agrees");
            assertThat(server.file("data/consensus/repair")).doesNotExist();
        });
        assertHasData(server);
    }
}
