package dev.praetor.interop.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.OfflineCommands;
import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.agent.ReplicaComparison;
import dev.praetor.interop.doctor.Cures;
import dev.praetor.interop.doctor.Doctor;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.cluster.ServerProcess;
import dev.praetor.model.doctor.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores the first server from a copy that predates the others, and starts it before them. */
@Tag("slow")
@Tag("soak")
final class OldCopyFaultTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    private Path directory;

    @Test
    @Cures(Problem.HISTORIES_CONFLICT)
    void bothSidesKeepTheirDataUntilTheOperatorRepairsTheOldCopy() throws IOException {
        Profile.require("fault");
        try (Cluster cluster = Cluster.start(Layout.of(1, false, 0, false), directory)) {
            ServerProcess first = cluster.servers().getFirst();
            first.pause();
            ExternalProgram.run(directory, Map.of(), "cp", "-a", first.data().toString(), "copy");
            first.resume();
            List<ServerProcess> others = List.of(cluster.addServer(), cluster.addServer());
            cluster.awaitWritable(LIMIT);
            cluster.awaitVoters(LIMIT);
            first.kill();
            put(cluster, others.getFirst(), "majority");

            for (ServerProcess other : others) {
                other.kill();
            }
            first.deleteData();
            ExternalProgram.run(
                    directory, Map.of(), "cp", "-aT", "copy", first.data().toString());
            first.start();
            put(cluster, first, "alone");
            others.getFirst().start();
            await().atMost(LIMIT).untilAsserted(() -> assertThat(first.log()).contains("it has newer Raft data"));
            others.getLast().start();

            Operator operator = new Operator(cluster);
            await().atMost(LIMIT).untilAsserted(() -> assertThat(first.log()).contains("both sides keep their data"));
            Operator.doctor(first).finds(Problem.HISTORIES_CONFLICT, "operator raft repair");
            Doctor.Fix conflict =
                    Operator.doctor(others.getFirst()).finds(Problem.HISTORIES_CONFLICT, "operator raft repair");
            assertThat(conflict.message()).contains("[s1] has generation 0");
            assertThat(operator.get(first, "/v1/kv/data/?keys&stale").body())
                    .contains("data/alone")
                    .doesNotContain("data/majority");
            first.kill();
            // The server must not have requested a repair by itself.
            assertThat(first.data().resolve("consensus/repair")).doesNotExist();
            OfflineCommands.repair(first.data(), "-yes").assertSuccess();
            first.start();

            await().atMost(LIMIT).untilAsserted(() -> assertThat(first.log()).contains("repaired the Raft data"));
            for (ServerProcess server : cluster.servers()) {
                try (HttpConnection connection = cluster.connect(server)) {
                    for (String path : List.of("/v1/kv/data/?keys&stale", "/v1/praetor/history?stale")) {
                        await().ignoreExceptions()
                                .untilAsserted(
                                        () -> assertThat(connection.get(path).body())
                                                .contains("data/majority")
                                                .doesNotContain("data/alone"));
                    }
                }
            }
            conflict.clears();
            assertThat(first.data().resolve("consensus")).isDirectoryContaining("glob:**/damaged-*");
            others.forEach(other -> ReplicaComparison.requireNoRepair(other.data()));
            try (HttpConnection connection = cluster.connect(first, LIMIT)) {
                ReplicaComparison.requireAgreement(
                        () -> connection.put(ReplicaComparison.PATH, "").body(), List.of("s1", "s2", "s3"));
            }
        }
    }

    private static void put(Cluster cluster, ServerProcess server, String key) throws IOException {
        try (HttpConnection connection = cluster.connect(server)) {
            await().atMost(LIMIT)
                    .ignoreExceptions()
                    .until(() -> connection.put("/v1/kv/data/" + key, "v").ok());
        }
    }
}
