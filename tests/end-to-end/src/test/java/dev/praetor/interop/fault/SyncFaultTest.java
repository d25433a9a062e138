package dev.praetor.interop.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.Bytes;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.doctor.Doctor;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.HttpResponse;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.cluster.ServerProcess;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryCodec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Syncs 5,000 files through a client agent while the leader is killed. Each version changes every value, and also
 * creates and deletes keys. The kill comes as soon as the sync is in the leader's log.
 */
@LongRun
@Tag("slow")
@Tag("soak")
final class SyncFaultTest {

    /** A loaded machine can take any time for an election, and that must not fail a request. */
    private static final String PATIENT = "performance { rpc_hold_timeout = \"2m\" }\n";

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int FILES = 5_000;
    private static final int RENAMED = 500;
    private static final int VERSIONS = 6;

    @TempDir
    private Path directory;

    @Test
    void everyWatcherSeesTheOldOrTheNewSet() throws IOException {
        Profile.require("fault");
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Watcher> watchers = new ArrayList<>();
        try (Cluster cluster = Cluster.start(Layout.of(3, false, 0, false).with(PATIENT), directory);
                ServerProcess client = cluster.startClientAgent(PATIENT)) {
            Operator.eventually(() -> assertThat(new Operator(cluster)
                            .put(cluster.servers().getFirst(), "/v1/praetor/finish-upgrade", "")
                            .ok())
                    .isTrue());
            cluster.awaitVoters(LIMIT);
            Path first = write(0);
            Operator.eventually(() -> sync(client, first).assertSuccess());
            watchers.add(new Watcher(cluster.connect(client, LIMIT), ""));
            cluster.servers().forEach(server -> watchers.add(new Watcher(cluster.connect(server, LIMIT), "&stale")));
            watchers.forEach(threads::execute);
            awaitVersion(watchers, 0);

            boolean hit = false;
            for (int version = 1; !hit; version++) {
                assertThat(version).as("syncs that ended before the kill").isLessThan(VERSIONS);
                Path files = write(version);
                ServerProcess leader = await("a leader")
                        .atMost(LIMIT)
                        .until(cluster::leader, Optional::isPresent)
                        .orElseThrow();
                long logged = lastLogIndex(cluster, leader);
                CompletableFuture<ExternalProgram.Result> running =
                        CompletableFuture.supplyAsync(() -> sync(client, files), threads);
                await("the sync to reach the leader's log")
                        .atMost(LIMIT)
                        .pollInterval(Duration.ofMillis(2))
                        .until(() -> running.isDone() || lastLogIndex(cluster, leader) > logged);
                leader.sendKill();
                hit = !running.isDone();
                leader.kill();

                assertThat(running.join().assertSuccess()).contains("Applied " + (FILES + RENAMED) + " changes");
                cluster.heal();
                cluster.awaitVoters(LIMIT);
                awaitVersion(watchers, version);
            }
            cluster.requireEqualReplicas();
        } finally {
            threads.shutdownNow();
            watchers.forEach(watcher -> watcher.connection.close());
        }
        assertThat(watchers)
                .allSatisfy(watcher -> assertThat(watcher.seen).contains(0, 1).doesNotContain(Watcher.MIXED));
    }

    private static long lastLogIndex(Cluster cluster, ServerProcess server) throws IOException {
        try (HttpConnection connection = cluster.connect(server, LIMIT)) {
            return Long.parseLong(connection
                    .get("/v1/agent/self")
                    .body()
                    .replaceAll("(?s).*\"last_log_index\": ?\"(\\d+)\".*", "$1"));
        }
    }

    private static IntStream numbers(int version) {
        return IntStream.range(version * RENAMED, version * RENAMED + FILES);
    }

    private Path write(int version) throws IOException {
        Path files = Files.createDirectory(directory.resolve("version-" + version));
        for (int number : numbers(version).toArray()) {
            Files.writeString(files.resolve("k" + number), Integer.toString(version));
        }
        return files;
    }

    private static ExternalProgram.Result sync(ServerProcess agent, Path files) {
        InetSocketAddress http = (InetSocketAddress) agent.http();
        return new Doctor(Map.of("CONSUL_HTTP_ADDR", http.getAddress().getHostAddress() + ":" + http.getPort()))
                .run("kv", "sync", "-prune", "-yes", files.toString(), "shop/");
    }

    private static void awaitVersion(List<Watcher> watchers, int version) {
        await("version " + version)
                .atMost(LIMIT)
                .until(() -> watchers.stream().allMatch(watcher -> watcher.seen.contains(version)));
    }

    /** Follows the prefix with blocking queries until it is interrupted. */
    private static final class Watcher implements Runnable {
        private static final int MIXED = -1;

        private final HttpConnection connection;
        private final String parameters;
        private final Set<Integer> seen = ConcurrentHashMap.newKeySet();

        Watcher(HttpConnection connection, String parameters) {
            this.connection = connection;
            this.parameters = parameters;
        }

        @Override
        public void run() {
            long index = 0;
            while (!Thread.currentThread().isInterrupted()) {
                try {
                    HttpResponse response = connection.get("/v1/kv/shop/?recurse&wait=30s&index=" + index + parameters);
                    if (response.ok()) {
                        index = response.number("x-consul-index");
                        seen.add(versionOf(response.body()));
                        continue;
                    }
                } catch (IOException down) {
                    // The server was killed, and will be restarted.
                }
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            }
        }

        private static int versionOf(String json) {
            List<DirEntry> entries =
                    JsonReader.decode(Bytes.of(json).array(), Codecs.list(DirEntryCodec.INSTANCE), JsonMode.LENIENT);
            Set<String> actual = entries.stream()
                    .map(entry -> entry.key() + "=" + entry.value())
                    .collect(Collectors.toSet());
            return IntStream.range(0, VERSIONS)
                    .filter(version -> actual.equals(numbers(version)
                            .mapToObj(number -> "shop/k" + number + "=" + version)
                            .collect(Collectors.toSet())))
                    .findFirst()
                    .orElse(MIXED);
        }
    }
}
