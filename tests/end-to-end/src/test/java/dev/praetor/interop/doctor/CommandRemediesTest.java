package dev.praetor.interop.doctor;

import static dev.praetor.interop.doctor.Doctor.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.snapshot.Tar;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.snapshot.SnapshotMeta;
import dev.praetor.model.snapshot.SnapshotMetaBuilder;
import dev.praetor.state.snapshot.archive.ArchiveWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the advice of {@code status}, and of the commands that change a running cluster. */
@Tag("slow")
@Tag("soak")
final class CommandRemediesTest extends RemedyScenarios {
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

        for (String target : List.of("-service=web", "-node=s1")) {
            doctor.prepare("maint", "-enable", target);
            doctor.follow(fixOf("web"), "maint -disable").assertSuccess();
            doctor.prepare("status", "web");
        }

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
        snapshotWithUnknownData();
        unfinishedRotation();
        olderSnapshots();
    }

    @Test
    void limitsAndConflicts() throws Exception {
        linkedProtocols();
        sidecarWithoutAliasCheck();
        tooManyReports();
        nameOfAServer();
        servicesWithoutAgents();
        tooManyJoinTokens();
    }

    private void linkedProtocols() {
        String resolver = "{\"Kind\": \"service-resolver\", \"Name\": \"old\", \"Redirect\": {\"Service\": \"new\"}}";
        String grpc = "{\"Kind\": \"service-defaults\", \"Name\": \"%s\", \"Protocol\": \"grpc\"}";
        assertThat(s1.put("/v1/config", resolver)).isEqualTo(200);
        String name = find(
                "service-resolver \"(\\w+)\" links these services: delete it, change the protocol of each service",
                s1.send("PUT", "/v1/config", grpc.formatted("new")).body());
        doctor.run("config", "delete", "-kind=service-resolver", "-name=" + name)
                .assertSuccess();
        for (String entry : List.of(grpc.formatted("new"), grpc.formatted("old"), resolver)) {
            assertThat(s1.put("/v1/config", entry)).isEqualTo(200);
        }
    }

    private void sidecarWithoutAliasCheck() {
        assertThat(s1.put("/v1/agent/service/register", """
            {"Name": "web", "Port": 1, "Connect": {"SidecarService": {"Check": {"TTL": "1h", "Status": "passing"}}}}
            """)).isEqualTo(200);
        String mesh = "/v1/health/connect/web?passing";
        eventually(() -> assertThat(s1.get(mesh).join()).contains("web-sidecar-proxy"));
        assertThat(doctor.prepare("maint", "-enable", "-node=s1", "-service=web"))
                .contains("Drain the sidecar too");
        doctor.run("maint", "-enable", "-node=s1", "-service=web-sidecar-proxy").assertSuccess();
        assertThat(s1.get(mesh).join()).doesNotContain("web-sidecar-proxy");
    }

    private void tooManyReports() {
        String report = "{\"ServiceID\": \"web\", \"Prefix\": \"p%d/\", \"Status\": \"applied\", \"Index\": 1}";
        for (int prefix = 1; prefix <= ConfigReport.MAX_PER_INSTANCE; prefix++) {
            assertThat(s1.put(ConfigReport.PATH, report.formatted(prefix))).isEqualTo(200);
        }
        assertThat(s1.send("PUT", ConfigReport.PATH, report.formatted(0)).body())
                .contains("Withdraw the reports");
        s1.send("DELETE", ConfigReport.PATH + "?service-id=web&prefix=p1/", "");
        assertThat(s1.put(ConfigReport.PATH, report.formatted(0))).isEqualTo(200);
    }

    private void nameOfAServer() throws IOException {
        node("s2").joinAsServer(s1);
        Node client = node("c1").configure("name", "node_name = \"s2\"");
        String[] join = {"join", client.configFlag(), doctor.prepare("join-token", "create")};
        assertThat(doctor.run(join).output()).contains("belongs to a server", "remove that node first");
        doctor.run("force-leave", "-prune", "s2").assertSuccess();
        doctor.run(join).assertSuccess();
    }

    private void servicesWithoutAgents() throws Exception {
        assertThat(s1.put("/v1/catalog/register", "{\"Node\": \"agentless\", \"Address\": \"192.0.2.1\"}"))
                .isEqualTo(200);
        s1.configure("agentless", "agentless { agent_api = true, max_checks = 1 }")
                .start();
        assertHasData(s1);
        String register = "/v1/agent/service/register";
        String service = "{\"Name\": \"%s\", \"Check\": {\"TTL\": \"1h\"}}";
        eventually(() -> assertThat(
                        s1.send("PUT", register, service.formatted("a")).body())
                .contains("rename it and remove that node"));
        assertThat(s1.put("/v1/praetor/remove", "{\"Node\": \"agentless\"}")).isEqualTo(200);
        eventually(() -> assertThat(s1.put(register, service.formatted("a"))).isEqualTo(200));

        assertThat(s1.send("PUT", register, service.formatted("b")).body()).contains("deregister unused services");
        doctor.run("services", "deregister", "-id=a").assertSuccess();
        eventually(() -> assertThat(s1.put(register, service.formatted("b"))).isEqualTo(200));
    }

    private void tooManyJoinTokens() {
        String first = doctor.prepare("join-token", "create");
        for (int tokens = 1; tokens < 1000; tokens++) {
            assertThat(s1.send("POST", "/v1/praetor/join-token", "{}").statusCode())
                    .isEqualTo(200);
        }
        assertThat(doctor.run("join-token", "create").output()).contains("join tokens is reached; delete some");
        doctor.run("join-token", "delete", first).assertSuccess();
        doctor.run("join-token", "create").assertSuccess();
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

    private void snapshotWithUnknownData() throws IOException {
        Path file = directory.resolve("newer.snap");
        doctor.prepare("snapshot", "save", file.toString());
        ByteArrayOutputStream state = new ByteArrayOutputStream();
        state.writeBytes(Tar.of(Files.readAllBytes(file)).file("state.bin"));
        // An empty record of a type that no release has.
        state.writeBytes(new byte[] {50, (byte) 0x80});
        try (OutputStream archive = Files.newOutputStream(file)) {
            SnapshotMeta meta =
                    new SnapshotMetaBuilder().version(1).size(state.size()).build();
            ArchiveWriter.write(meta, state::writeTo, Instant.EPOCH, archive);
        }
        doctor.prepare("kv", "delete", "key");

        String flag = find(
                "To drop it, restore with ([\\w-]+)",
                doctor.run("snapshot", "restore", file.toString()).output());
        assertThat(doctor.run("snapshot", "restore", flag, file.toString()).assertSuccess())
                .contains("Skipped record type 50");
        assertHasData(s1);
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
        return doctor.awaitOutput("Fix: ", "status", service);
    }
}
