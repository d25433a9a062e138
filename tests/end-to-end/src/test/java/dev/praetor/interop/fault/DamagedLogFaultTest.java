package dev.praetor.interop.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.cluster.LogFiles;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Corrupts one byte of the log on disk. The server must either refuse to start and name the file, or start with every
 * acknowledged write.
 */
@Tag("slow")
@Tag("soak")
final class DamagedLogFaultTest {

    private static final int KEYS = 300;

    @TempDir
    private Path directory;

    @Test
    void aDamagedLogIsNeverDroppedSilently() throws IOException {
        Profile.require("fault");

        SplittableRandom random = new SplittableRandom(Seed.VALUE);
        int refused = 0;
        int intact = 0;
        try (Cluster cluster = Cluster.start(Layout.of(1, false, 0, false), directory)) {
            ServerProcess server = cluster.servers().getFirst();
            try (HttpConnection connection = cluster.connect(server)) {
                for (int key = 0; key < KEYS; key++) {
                    assertThat(connection
                                    .put("/v1/kv/damaged/" + key, "value-" + key)
                                    .ok())
                            .isTrue();
                }
            }
            for (int round = 0; round < Seed.rounds(3, 15); round++) {
                server.kill();
                LogFiles.Saved saved =
                        LogFiles.of(server.data().resolve(LogFiles.RAFT)).flip(random);
                int logged = server.log().length();
                server.start();
                if (awaitStartOrExit(cluster, server)) {
                    intact++;
                    assertThat(count(cluster, server))
                            .as("keys after damage of %s, seed %d", saved.file(), Seed.VALUE)
                            .isEqualTo(KEYS);
                    server.kill();
                } else {
                    refused++;
                    assertThat(server.log().substring(logged))
                            .as("seed %d", Seed.VALUE)
                            .contains(saved.file().getFileName().toString());
                }
                saved.restore();
            }
            server.start();
            cluster.awaitWritable(Duration.ofSeconds(60));
            assertThat(count(cluster, server)).isEqualTo(KEYS);
        }
        System.err.printf(
                "=== damaged log, seed %d === refused to start %d, started with everything %d%n",
                Seed.VALUE, refused, intact);
    }

    /** Returns true once the server is serving requests, or false if it exits. */
    private static boolean awaitStartOrExit(Cluster cluster, ServerProcess server) {
        try (HttpConnection connection = cluster.connect(server)) {
            Awaitility.await()
                    .atMost(Duration.ofSeconds(60))
                    .pollInterval(Duration.ofMillis(20))
                    .until(() -> !server.isAlive() || isServing(connection));
        }
        return server.isAlive();
    }

    private static boolean isServing(HttpConnection connection) {
        try {
            return connection.get("/v1/kv/damaged/0?consistent").status() < 500;
        } catch (IOException notYet) {
            return false;
        }
    }

    private static int count(Cluster cluster, ServerProcess server) throws IOException {
        try (HttpConnection connection = cluster.connect(server)) {
            String body = connection.get("/v1/kv/damaged/?recurse&consistent").body();
            return body.split("\"Value\"", -1).length - 1;
        }
    }
}
