package dev.praetor.interop.doctor;

import static dev.praetor.interop.doctor.Doctor.eventually;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import dev.praetor.interop.doctor.Doctor.Fix;
import dev.praetor.model.doctor.Problem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server's snapshot has a wrong value and valid checksums, so only a comparison can find the damage. */
@Tag("slow")
@Tag("soak")
final class ReplicaDoctorTest {
    private static final String RIGHT = "the right value";
    private static final String WRONG = "the wrong value";
    private static final String[] VERIFY = {"operator", "raft", "verify"};

    private final List<Node> nodes = new ArrayList<>();
    private final Map<Node, TestAgent> processes = new HashMap<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        processes.values().forEach(TestAgent::close);
    }

    @Test
    @Cures({Problem.REPLICAS_DISPUTED, Problem.REPLICA_DIFFERS})
    void divergedServerIsNamedAndRepairedOnceAMajorityAgrees() throws Exception {
        Node s1 = launch(server("s1").init());
        Node s2 = launch(server("s2").joinAsServer(s1));
        Node s3 = server("s3").joinAsServer(s1);
        launch(s3.configure("snapshots", "raft_snapshot_threshold = 1 raft_snapshot_interval = \"200ms\""));
        Doctor doctor = s1.doctor();
        eventually(() -> assertThat(doctor.run("doctor").output()).contains("3 of 3 voters respond"));
        doctor.prepare("kv", "put", "key", RIGHT);
        assertThat(doctor.prepare(VERIFY)).contains("s3 agrees", "All servers have the same state");
        await().ignoreExceptions().until(() -> !snapshotsWithTheValue(s3).isEmpty());
        processes.get(s3).kill();
        eventually(() -> assertVerify(doctor, 1, "s3 was not compared"));
        for (Path snapshot : snapshotsWithTheValue(s3)) {
            changeValue(snapshot);
        }

        launch(s3.configure("snapshots", ""));
        awaitValue(s3, WRONG);
        processes.get(s2).kill();
        eventually(() -> assertVerify(doctor, 2, "s3 differs from another server in kvs,"));
        Fix disputed = doctor.finds(Problem.REPLICAS_DISPUTED, "Start any stopped servers");
        awaitValue(s3, WRONG);

        launch(s2);
        Path usedUp = Files.writeString(s3.file("data/replica-repairs"), "1\n2\n");
        findDifferenceFromMajority(doctor);
        assertThat(processes.get(s3).awaitExit()).isEqualTo(3);
        assertThat(processes.get(s3).log().lines()).last().asString().contains("kvs", "delete " + usedUp);

        Files.delete(usedUp);
        launch(s3);
        findDifferenceFromMajority(doctor);
        Fix differs = doctor.finds(Problem.REPLICA_DIFFERS, "repair of s3");
        assertThat(differs.message()).contains("s3 differed from the majority in kvs");
        assertThat(doctor.prepare("operator", "raft", "verify", "-format=json")).contains("\"Status\": \"equal\"");
        awaitValue(s3, RIGHT);
        for (Fix fix : List.of(disputed, differs)) {
            fix.run();
            fix.clears();
        }
        eventually(() ->
                assertThat(s1.metrics()).contains("consul_praetor_replica_differs{server=\"s3\",table=\"kvs\"} 1"));
    }

    private void findDifferenceFromMajority(Doctor doctor) {
        // Otherwise s3 could find its majority in a comparison that the leader reports as disputed.
        for (Node node : nodes) {
            eventually(() -> assertThat(node.doctor().report())
                    .anyMatch(finding ->
                            finding.id().equals("quorum") && finding.level().equals("ok")));
        }
        eventually(() -> assertVerify(doctor, 2, "s3 differs from the majority in kvs\n"));
    }

    private Node server(String name) throws IOException {
        nodes.add(new Node(directory, name, "127.0.0." + (nodes.size() + 1)));
        return nodes.getLast().configure("role", """
            replica_check_interval = "0s"
            telemetry { prometheus_retention_time = "1h" }
            """);
    }

    /** A restarted server forwards even stale reads until it has caught up. */
    private static void awaitValue(Node node, String value) {
        eventually(
                () -> assertThat(node.doctor().run("kv", "get", "-stale", "key").output())
                        .contains(value));
    }

    private static void assertVerify(Doctor doctor, int exitCode, String text) {
        ExternalProgram.Result result = doctor.run(VERIFY);
        assertThat(result.output()).contains(text);
        assertThat(result.status()).isEqualTo(exitCode);
    }

    /** Only a process can restart its agent for a repair. */
    private Node launch(Node node) {
        processes.put(node, node.launch());
        return node;
    }

    private static List<Path> snapshotsWithTheValue(Node node) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(node.file("data"))) {
            for (Path file : files.toList()) {
                if (file.toString().matches(".*/snapshot_\\d+/state")
                        && Files.readString(file, ISO_8859_1).contains(RIGHT)) {
                    found.add(file);
                }
            }
        }
        return found;
    }

    /** Also corrects the checksums of the value's frame and of the file. */
    private static void changeValue(Path snapshot) throws IOException {
        String text = Files.readString(snapshot, ISO_8859_1);
        ByteBuffer file = ByteBuffer.wrap(text.replace(RIGHT, WRONG).getBytes(ISO_8859_1));
        int header = 2 * Integer.BYTES;
        // The first frame starts with the format's name, as a msgpack string.
        int frame = text.indexOf("praetor-state") - 1 - header;
        while (frame + header + file.getInt(frame) <= text.indexOf(RIGHT)) {
            frame += header + file.getInt(frame);
        }
        file.putInt(frame + Integer.BYTES, (int) checksum(file.slice(frame + header, file.getInt(frame))));
        int end = file.limit() - Long.BYTES;
        file.putLong(end, checksum(file.slice(0, end)));
        Files.write(snapshot, file.array());
    }

    private static long checksum(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return crc.getValue();
    }
}
