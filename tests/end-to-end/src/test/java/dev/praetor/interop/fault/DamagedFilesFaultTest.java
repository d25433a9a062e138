package dev.praetor.interop.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.FileFault;
import dev.praetor.build.Seed;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Applies every {@link FileFault} to every kind of file in the data directory of one of three servers, as the leader
 * and as a follower. The server must recover by itself, or exit with the name of a file that holds no replicated data.
 * {@code -Dpraetor.soak} runs all cases, and {@code -Dpraetor.damage=REGEX} selects some.
 */
@Tag("slow")
@Tag("soak")
final class DamagedFilesFaultTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Set<String> MANUAL_REPAIR = Set.of("node-id", "serf/local.keyring", "serf/remote.keyring");
    private static final Set<String> GATE = Set.of(
            "FLIP consensus/snapshots/snapshot_N/state on the leader",
            "TRUNCATE node-id on a follower",
            "ZERO history/CURRENT on a follower",
            "DELETE consensus/log/N.log on a follower",
            "ROLL_BACK consensus/log/MANIFEST-N on the leader");

    @TempDir
    private Path directory;

    private final Map<String, byte[]> earlier = new HashMap<>();
    private Cluster cluster;
    private int keys;
    private boolean caseFailed;

    private record Case(FileFault fault, String kind, boolean leader) {
        @Override
        public String toString() {
            return fault + " " + kind + (leader ? " on the leader" : " on a follower");
        }
    }

    @AfterEach
    void stop() throws IOException {
        if (cluster != null) {
            cluster.close();
        }
    }

    @TestFactory
    Stream<DynamicTest> oneDamagedFileLosesNothing() throws IOException {
        Profile.require("fault");
        Set<String> kinds = startCluster();
        // A crash can leave temporary files, and RocksDB never reads its info logs.
        kinds.removeIf(kind -> kind.matches(".*(/temp/.*|tmp|/LOG.*)"));
        List<Case> cases = kinds.stream()
                .flatMap(kind -> Stream.of(FileFault.values())
                        .flatMap(fault -> Stream.of(new Case(fault, kind, true), new Case(fault, kind, false))))
                .toList();
        assertThat(cases).map(Case::toString).containsAll(GATE);
        String only = System.getProperty("praetor.damage");
        return cases.stream()
                .filter(each -> only == null
                        ? Seed.SOAK || GATE.contains(each.toString())
                        : each.toString().matches(only))
                .map(each -> DynamicTest.dynamicTest(each.toString(), () -> runOnHealthyCluster(each)));
    }

    /** Returns the kinds of files that the servers have. */
    private Set<String> startCluster() throws IOException {
        earlier.clear();
        keys = 0;
        cluster = Cluster.start(
                Layout.of(3, false, 0, false)
                        .with("encrypt = \"" + Base64.getEncoder().encodeToString(new byte[32]) + "\"")
                        .with("raft_snapshot_threshold = 20")
                        .with("raft_trailing_logs = 10")
                        .with("raft_snapshot_interval = \"1s\""),
                Files.createTempDirectory(directory, "cluster"));
        Set<String> kinds = new TreeSet<>();
        for (ServerProcess server : cluster.servers()) {
            createFiles(server);
            for (Map.Entry<String, Path> file : FileFault.kinds(server.data()).entrySet()) {
                earlier.put(server.name() + file.getKey(), Files.readAllBytes(file.getValue()));
                kinds.add(file.getKey());
            }
            server.start();
            cluster.awaitWritable(LIMIT);
        }
        return kinds;
    }

    /** A failed case may leave a server stopped or damaged, which would fail all later cases too. */
    private void runOnHealthyCluster(Case damage) throws IOException {
        if (caseFailed) {
            stop();
            startCluster();
        }
        caseFailed = true;
        run(damage);
        caseFailed = false;
    }

    /** Leaves a server stopped, with every kind of file. Some exist only after a snapshot or a restart. */
    private void createFiles(ServerProcess server) throws IOException {
        put(server, "/v1/agent/service/register", "{\"Name\":\"web\",\"Check\":{\"TTL\":\"1h\"}}");
        put(server, "/v1/agent/check/pass/service:web", "");
        write(server, 25);
        await().ignoreExceptions()
                .until(() -> FileFault.kinds(server.data()).containsKey("consensus/snapshots/snapshot_N/state"));
        write(server, 3);
        server.terminate();
        server.start();
        write(server, 3);
        server.kill();
    }

    private void run(Case damage) throws IOException {
        SplittableRandom random =
                new SplittableRandom(Seed.VALUE + damage.toString().hashCode());
        ServerProcess victim = crash(damage, random);
        Path file = FileFault.kinds(victim.data()).get(damage.kind());
        byte[] intact = Files.readAllBytes(file);
        damage.fault().inject(file, earlier.getOrDefault(victim.name() + damage.kind(), new byte[0]), random);

        boolean manual = MANUAL_REPAIR.contains(damage.kind()) || hasWrongLastSeenTime(damage, file);
        victim.start();
        if (manual) {
            repairByHand(victim, file, intact);
        }
        write(victim, 1);
        cluster.awaitVoters(LIMIT);
        await().atMost(LIMIT).until(() -> Files.notExists(victim.data().resolve("consensus/repair")));
        for (ServerProcess server : cluster.servers()) {
            try (HttpConnection connection = cluster.connect(server)) {
                await().ignoreExceptions()
                        .untilAsserted(() -> assertThat(connection
                                        .get("/v1/kv/data/?keys&stale")
                                        .body()
                                        .split(",", -1))
                                .hasSize(keys));
            }
        }
        try (DirectoryStream<Path> setAside =
                Files.newDirectoryStream(victim.data().resolve("consensus"), "damaged-*")) {
            for (Path each : setAside) {
                assertThat(damage.kind()).startsWith("consensus/");
                assertThat(victim.log()).contains(each.toString());
                ExternalProgram.run(directory, Map.of(), "rm", "-r", each.toString());
            }
        }
        cluster.requireEqualReplicas(cluster.servers());
    }

    /** A changed digit can make the server look like an old copy, which must not rejoin. */
    private static boolean hasWrongLastSeenTime(Case damage, Path file) throws IOException {
        return damage.fault() == FileFault.FLIP
                && Files.readString(file, StandardCharsets.ISO_8859_1).matches("\\{\"last_seen_unix\":[\\d ]+}");
    }

    /** Kills a server that has the case's role and file. An earlier case may have removed that file. */
    private ServerProcess crash(Case damage, SplittableRandom random) throws IOException {
        for (int attempt = 0; attempt <= cluster.servers().size(); attempt++) {
            cluster.awaitWritable(LIMIT);
            ServerProcess victim = await().until(
                            () -> damage.leader() ? cluster.leader() : cluster.follower(random), Optional::isPresent)
                    .orElseThrow();
            write(victim, 5);
            victim.kill();
            if (FileFault.kinds(victim.data()).containsKey(damage.kind())) {
                return victim;
            }
            victim.start();
            createFiles(victim);
            victim.start();
        }
        throw new AssertionError("no server has " + damage.kind());
    }

    /** A well-formed but wrong ID, key or time cannot be detected, so the server may run with it for a while. */
    private void repairByHand(ServerProcess victim, Path file, byte[] intact) throws IOException {
        try (HttpConnection connection = cluster.connect(victim)) {
            await().ignoreExceptions()
                    .until(() -> !victim.isAlive()
                            || connection.get("/v1/status/leader").ok());
        }
        if (!victim.isAlive()) {
            assertThat(victim.log().lines().toList().getLast()).contains(file.toString());
        }
        victim.kill();
        Files.write(file, intact);
        victim.start();
    }

    private void write(ServerProcess server, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            put(server, "/v1/kv/data/" + keys, "v");
            keys++;
        }
    }

    private void put(ServerProcess server, String path, String body) throws IOException {
        try (HttpConnection connection = cluster.connect(server)) {
            await(path)
                    .atMost(LIMIT)
                    .pollDelay(Duration.ZERO)
                    .ignoreExceptions()
                    .until(() -> !server.isAlive() || connection.put(path, body).ok());
        }
        cluster.requireRunning();
    }
}
