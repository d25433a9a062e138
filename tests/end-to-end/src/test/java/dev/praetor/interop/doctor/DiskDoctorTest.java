package dev.praetor.interop.doctor;

import static dev.praetor.interop.doctor.Doctor.eventually;
import static dev.praetor.interop.doctor.Node.HANG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import dev.praetor.interop.doctor.Doctor.Fix;
import dev.praetor.interop.fault.cluster.FaultLibrary;
import dev.praetor.model.doctor.Problem;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hangs and damages the disks of three servers. The scenarios share the cluster, so their order matters. */
@Tag("slow")
@Tag("soak")
final class DiskDoctorTest {
    private static final long SLOW_MICROS = 1_000_000;

    private final List<Node> servers = new ArrayList<>();
    private final Map<Node, TestAgent> processes = new HashMap<>();

    @TempDir
    private Path directory;

    private FaultLibrary library;

    @BeforeEach
    void start() throws IOException {
        ExternalProgram.require("cc");
        library = FaultLibrary.compile(directory).orElseThrow();
        for (int number = 1; number <= 3; number++) {
            Node server = new Node(directory, "s" + number, "127.0.0." + number).configure("role", """
                acl { tokens { agent_recovery = "recovery" } }
                performance { raft_multiplier = 5 }
                telemetry { prometheus_retention_time = "1h", disable_hostname = true }
                """);
            servers.add(server);
            launch(number == 1 ? server.init() : server.joinAsServer(servers.getFirst()));
        }
        awaitTolerance(servers.getFirst(), 1);
    }

    @AfterEach
    void stop() {
        processes.values().forEach(TestAgent::kill);
        processes.values().forEach(TestAgent::close);
    }

    @Test
    @Cures({
        Problem.DISK_STALLED,
        Problem.LEADER_CANNOT_COMMIT,
        Problem.DATA_DAMAGED,
        Problem.DATA_SET_ASIDE,
        Problem.RAFT_SNAPSHOT_FAILING
    })
    void diskFaultsAreReportedAndSurvived() throws IOException {
        oneDiskHangs(leader());
        oneDiskHangs(after(leader()));
        allDisksHang();
        allDisksAreSlow();
        damagedLog(after(leader()));
        failingSnapshots(after(leader()));
    }

    private void oneDiskHangs(Node hung) throws IOException {
        Node other = after(hung);
        String index = get(hung, "/v1/kv/quiet?stale")
                .headers()
                .firstValue("X-Consul-Index")
                .orElseThrow();
        CompletableFuture<?> watch = CompletableFuture.runAsync(
                () -> get(hung, "/v1/kv/quiet?stale&index=" + index + "000"), Thread::startVirtualThread);
        hung.delaySyncs(HANG);
        other.doctor().prepare("kv", "put", "key", "first");
        Fix fix = other.doctor().finds(Problem.DISK_STALLED, "Check the disk");
        awaitTolerance(other, 0);
        eventually(() -> assertThat(leader()).isNotSameAs(hung));
        eventually(() -> assertThat(watch).isCompleted());

        hung.doctor().prepare("kv", "put", "key", "second");
        eventually(() -> assertThat(get(hung, "/v1/kv/key?raw&stale").body()).isEqualTo("second"));
        eventually(() -> assertThat(get(hung, "/v1/status/leader").body()).contains(":" + leader().port("server")));
        assertThat(get(hung, "/v1/agent/self").statusCode()).isEqualTo(200);
        assertThat(process(hung).log()).contains("the disk has stalled");
        hung.doctor().finds(Problem.DISK_STALLED, "Check the disk");
        awaitGauge(hung, "stalled");

        hung.delaySyncs(0);
        fix.clears();
        awaitTolerance(hung, 1);
    }

    private void allDisksHang() throws IOException {
        Node leader = leader();
        int logged = process(leader).log().length();
        for (Node server : servers) {
            server.delaySyncs(HANG);
        }
        CompletableFuture<?> write = CompletableFuture.runAsync(
                () -> leader.doctor().prepare("kv", "put", "key", "third"), Thread::startVirtualThread);
        servers.forEach(server -> awaitGauge(server, "stalled"));
        eventually(() -> assertThat(leader.doctor()
                        .finds(Problem.DISK_STALLED, "s1, s2, s3")
                        .message())
                .containsPattern("stalled for ([7-9]|\\d\\d+) s"));
        Fix stuck = leader.doctor().finds(Problem.LEADER_CANNOT_COMMIT, "Bring back s1, s2, s3");
        assertThat(process(leader).log().substring(logged)).doesNotContain("transferring leadership");
        assertThat(get(after(leader), "/v1/kv/key?raw&stale").body()).isEqualTo("second");
        for (Node server : servers) {
            server.delaySyncs(0);
        }
        write.join();
        stuck.clears();
        awaitTolerance(leader, 1);
    }

    /** The followers have finished their write by the time the leader stalls, but could not elect a successor. */
    private void allDisksAreSlow() throws IOException {
        Node leader = leader();
        int logged = process(leader).log().length();
        for (Node server : servers) {
            server.delaySyncs(server.equals(leader) ? HANG : SLOW_MICROS);
        }
        leader.doctor().prepare("kv", "put", "key", "slow");
        eventually(() -> assertThat(leader.doctor()
                        .finds(Problem.DISK_STALLED, "Check the disk")
                        .message())
                .containsPattern("stalled for ([6-9]|\\d\\d+) s"));
        assertThat(process(leader).log().substring(logged)).doesNotContain("transferring leadership");

        // No further write tells the followers that their disks have recovered.
        after(leader).delaySyncs(0);
        after(after(leader)).delaySyncs(0);
        eventually(() -> assertThat(leader()).isNotSameAs(leader));
        leader.delaySyncs(0);
        awaitTolerance(leader, 1);
    }

    private void damagedLog(Node damaged) throws IOException {
        process(damaged).kill();
        process(after(damaged)).kill();
        Files.delete(damaged.file("data/consensus/log/CURRENT"));
        launch(damaged);
        // The tokens are among the damaged data.
        eventually(() -> assertThat(damaged.doctor().run("doctor").output())
                .contains("Raft data is damaged; send the request to a healthy server"));
        Fix waiting = after(after(damaged)).doctor().finds(Problem.DATA_DAMAGED, "Start the other servers");
        awaitGauge(damaged, "damaged");
        launch(after(damaged));
        waiting.clears();
        awaitTolerance(damaged, 1);

        Fix aside = damaged.doctor().finds(Problem.DATA_SET_ASIDE, "-delete-set-aside");
        awaitGauge(damaged, "set_aside");
        eventually(() -> assertThat(damaged.file("data/consensus/repair")).doesNotExist());
        aside.confirmWith(damaged.file("data"));
        aside.clears();
    }

    private void failingSnapshots(Node server) throws IOException {
        Path snapshots = Files.createDirectories(server.file("data/consensus/snapshots"));
        Path moved = Files.move(snapshots, directory.resolve("snapshots"));
        Files.createFile(snapshots);
        server.configure("snapshots", "raft_snapshot_threshold = 1 raft_snapshot_interval = \"1s\"");
        server.doctor().prepare("reload");
        server.doctor().prepare("kv", "put", "key", "fourth");
        Fix fix = server.doctor().finds(Problem.RAFT_SNAPSHOT_FAILING, "retried");
        awaitGauge(server, "snapshot_failing");
        Files.move(moved, snapshots, StandardCopyOption.REPLACE_EXISTING);
        fix.clears();
    }

    private void launch(Node server) throws IOException {
        processes.put(server, server.launch(library));
    }

    private TestAgent process(Node server) {
        return Objects.requireNonNull(processes.get(server));
    }

    private Node after(Node server) {
        return servers.get((servers.indexOf(server) + 1) % servers.size());
    }

    private Node leader() {
        return await().until(
                        () -> servers.stream()
                                .filter(server ->
                                        get(server, "/v1/status/leader").body().contains(":" + server.port("server")))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private void awaitTolerance(Node server, int failures) {
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(
                                get(server, "/v1/operator/autopilot/health").body())
                        .containsPattern("\"FailureTolerance\": ?" + failures));
    }

    private void awaitGauge(Node server, String name) {
        eventually(() -> assertThat(get(server, "/v1/agent/metrics?format=prometheus", "recovery")
                        .body())
                .contains("\nconsul_praetor_storage_" + name + " 1"));
    }

    private static HttpResponse<String> get(Node server, String path) {
        return get(server, path, server.token());
    }

    private static HttpResponse<String> get(Node server, String path, String token) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port("http") + path))
                .header("X-Consul-Token", token)
                .timeout(Duration.ofMinutes(1))
                .build();
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return client.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                    .join();
        }
    }
}
