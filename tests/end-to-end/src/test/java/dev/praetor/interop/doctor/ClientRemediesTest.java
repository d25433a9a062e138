package dev.praetor.interop.doctor;

import static dev.praetor.interop.doctor.Doctor.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.json.JsonTree;
import dev.praetor.base.pki.Certificate;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the advice about client agents: their identity, their registrations and their removal. */
@Tag("slow")
@Tag("soak")
final class ClientRemediesTest extends RemedyScenarios {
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
        client.start().doctor().awaitOutput("join it again with a new join token", "doctor");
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
        assertThat(logUntil(clone, "cloned"))
                .contains("no server accepts this agent's heartbeats", "delete the node-id file");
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

            checkWithADeletedToken(client, process);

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

    private void checkWithADeletedToken(Node client, TestAgent process) {
        String accessor = UUID.randomUUID().toString();
        String register = "/v1/agent/check/register";
        String check = "{\"Name\": \"disk\", \"TTL\": \"2s\", \"Status\": \"passing\", \"Notes\":" + " \"%s\"}";
        client.useToken(nodeToken("-accessor=" + accessor));
        eventually(
                () -> assertThat(client.put(register, check.formatted("first"))).isEqualTo(200));
        eventually(() -> assertThat(s1.get("/v1/health/node/c1").join()).contains("first"));
        doctor.prepare("acl", "token", "delete", "-accessor-id=" + accessor);
        // This update is written with the caller's token, but the expiry that follows needs the check's own.
        client.useToken(s1.token()).put("/v1/agent/check/warn/disk", "");
        eventually(() -> assertThat(process.log()).contains("Synced only the health of a rejected registration"));
        eventually(() -> assertThat(s1.get("/v1/health/node/c1").join()).contains("TTL expired"));

        assertThat(client.put(register, check.formatted("second"))).isEqualTo(200);
        eventually(() -> assertThat(s1.get("/v1/health/node/c1").join()).contains("second"));
    }

    @Test
    @Cures({
        Problem.CERTIFICATE_NOT_YET_VALID,
        Problem.RENEWAL_FAILING,
        Problem.CERTIFICATE_EXPIRED,
        Problem.SERVERS_UNREACHABLE
    })
    void wrongClockAndStoppedServer() throws Exception {
        // Without probes, gossip goes on listing a stopped server as alive.
        Node client = node("c1")
                .configure("gossip", "gossip_lan { probe_interval = \"1h\" }")
                .joinAsClient(s1);
        assertHasData(client.start());
        wrongClock(client, -1, Problem.CERTIFICATE_NOT_YET_VALID, "Correct the clock of this machine");
        wrongClock(client, 70, Problem.RENEWAL_FAILING, "Check the clock");
        wrongClock(client, 100, Problem.CERTIFICATE_EXPIRED, "Check the clock");

        s1.close();
        Fix unreachable = client.doctor().finds(Problem.SERVERS_UNREACHABLE, "Check that the servers run");
        s1.start();
        unreachable.clears();
    }

    private static void wrongClock(Node client, int days, Problem problem, String advice) {
        client.setClockError(Duration.ofDays(days));
        Fix fix = client.doctor().finds(problem, advice);
        client.setClockError(Duration.ZERO);
        fix.clears();
    }

    @Test
    void agentThatJoinedWithoutGossipNeedsTheKey() throws Exception {
        Node client = node("c1").configure("gossip", "gossip_lan { enabled = false }");
        assertHasData(client.joinAsClient(s1).start());
        eventually(() -> assertThat(client.file("cluster/servers")).exists());
        client.doctor().prepare("leave");
        client.configure("gossip", "gossip_lan { enabled = true }");

        joinAgain(client, logUntil(client, "joined without gossip"), false);

        assertHasData(client.start());
        eventually(() -> assertThat(doctor.run("members").output())
                .containsPattern("c1 +" + client.address("serf_lan") + " +alive"));
    }

    /** The command must work wherever the CLI does. */
    @Test
    void nodesThatAreStillListed() throws Exception {
        ExternalProgram.require("curl");
        Node client = node("c1").joinAsClient(s1).start();
        client.doctor().prepare("services", "register", "-name=web");
        awaitService("c1");
        client.close();
        eventually(() -> assertThat(doctor.run("members").output()).containsPattern("c1 .* failed"));
        removeAsPrinted("c1", doctor.environment());

        assertThat(s1.put("/v1/catalog/register", "{\"Node\": \"printer\", \"Address\": \"192.0.2.1\"}"))
                .isEqualTo(200);
        removeAsPrinted(
                "printer",
                Map.of(
                        "CONSUL_HTTP_ADDR", "https://%1$s,https://%1$s".formatted(s1.address("https")),
                        "CONSUL_CACERT", s1.file("ca.pem").toString(),
                        "CONSUL_HTTP_TOKEN_FILE", s1.file("management.token").toString()));
    }

    private void removeAsPrinted(String node, Map<String, String> environment) {
        Doctor shell = new Doctor(environment);
        assertThat(shell.prepare("catalog", "nodes")).contains("\n" + node + " ");
        Object listing = JsonTree.parse(
                s1.get("/v1/praetor/explain/listing?node=" + node).join().getBytes(UTF_8));
        Map<?, ?> removal = (Map<?, ?>) ((Map<?, ?>) requireNonNull(listing)).get("Removal");
        String command = String.valueOf(requireNonNull(removal).get("Command"));

        assertThat(ExternalProgram.run(directory, environment, "sh", "-c", command))
                .contains("\"Removed\":true");

        eventually(() -> assertThat(shell.prepare("catalog", "nodes")).doesNotContain("\n" + node + " "));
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

    private void awaitService(String node) {
        eventually(() -> assertThat(s1.get("/v1/health/service/web?passing").join())
                .containsPattern("\"Node\": ?\"" + node + "\""));
    }
}
