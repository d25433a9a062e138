package dev.praetor.interop.fault.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Peers a cluster of three servers with a single server, and checks that imports converge after each fault. On an idle
 * machine, {@code -Dpraetor.peering.convergence=10} also checks that they take at most that many seconds.
 */
@Tag("slow")
@Tag("soak")
final class PeeringFaultTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Pattern TOKEN = Pattern.compile("\"PeeringToken\":\\s*\"([^\"]+)\"");

    @TempDir
    private Path directory;

    private int version;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void importsConvergeAfterALeaderKillAndACutLink(boolean largeClusterAccepts) throws IOException {
        String reason = Network.unavailableReason();
        assumeTrue(reason.isEmpty(), reason);
        try (Network network = Network.create();
                Cluster large = Cluster.start(layout(3), directory.resolve("a"), network, 1);
                Cluster small = Cluster.start(layout(1), directory.resolve("b"), network, 2)) {
            await().atMost(LIMIT)
                    .ignoreExceptions()
                    .until(() -> get(large, "/v1/catalog/service/consul").split("grpc_tls_port", -1).length == 4);
            establish(largeClusterAccepts ? large : small, largeClusterAccepts ? small : large);
            change(large, small);
            awaitImports(large, small);

            ServerProcess killed = killLeader(large);
            change(large, small);
            assertConverges("leader kill", large, small);
            killed.start();
            awaitBody(large, "/v1/operator/autopilot/health", "\"FailureTolerance\":1");

            // A stream's short timeout applies once it has carried heartbeats.
            for (Cluster cluster : List.of(large, small)) {
                awaitHeartbeat(cluster);
            }
            network.cut(Network.range(1), Network.range(2));
            network.cut(Network.range(2), Network.range(1));
            change(large, small);
            for (Cluster cluster : List.of(large, small)) {
                awaitBody(cluster, "/v1/peering/other", "FAILING");
                assertThat(get(cluster, "/v1/health/service/web?peer=other")).contains("version-" + (version - 1));
            }
            network.heal();
            assertConverges("cut link", large, small);

            // The new leader cannot announce itself to the peer.
            network.cut(Network.range(1), Network.range(2));
            network.cut(Network.range(2), Network.range(1));
            killLeader(large);
            change(large, small);
            network.heal();
            assertConverges("leader kill during a cut link", large, small);
            large.requireEqualReplicas();
        }
    }

    private static ServerProcess killLeader(Cluster cluster) throws IOException {
        ServerProcess leader = await().atMost(LIMIT)
                .until(cluster::leader, Optional::isPresent)
                .orElseThrow();
        leader.kill();
        await().atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(() -> send(cluster, connection -> connection.put("/v1/kv/probe", "")));
        return leader;
    }

    private static Layout layout(int servers) {
        return new Layout(
                servers,
                true,
                0,
                false,
                5,
                Map.of(),
                List.of("ports { grpc_tls = 8503 }\naddresses { grpc_tls = \"0.0.0.0\" }"));
    }

    private static void establish(Cluster acceptor, Cluster dialer) throws IOException {
        Matcher token = TOKEN.matcher(
                send(acceptor, connection -> connection.post("/v1/peering/token", "{\"PeerName\": \"other\"}")));
        assertThat(token.find()).isTrue();
        send(
                dialer,
                connection -> connection.post(
                        "/v1/peering/establish",
                        "{\"PeerName\": \"other\", \"PeeringToken\": \"" + token.group(1) + "\"}"));
        for (Cluster cluster : List.of(acceptor, dialer)) {
            send(cluster, connection -> connection.put("/v1/config", """
                {"Kind": "exported-services", "Name": "default",
                 "Services": [{"Name": "web", "Consumers": [{"Peer": "other"}]}]}\
                """));
        }
    }

    private void change(Cluster... clusters) throws IOException {
        version++;
        for (Cluster cluster : clusters) {
            send(cluster, connection -> connection.put("/v1/catalog/register", """
                {"Node": "n1", "Address": "10.0.0.1", "Service": {"Service": "web", "Tags": ["version-%d"]}}\
                """.formatted(version)));
        }
    }

    private void assertConverges(String fault, Cluster... clusters) {
        long start = System.nanoTime();
        awaitImports(clusters);
        Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
        System.out.println("imports converged " + elapsed.toMillis() + " ms after: " + fault);
        String limit = System.getProperty("praetor.peering.convergence");
        if (limit != null) {
            assertThat(elapsed).as(fault).isLessThanOrEqualTo(Duration.ofSeconds(Long.parseLong(limit)));
        }
    }

    private void awaitImports(Cluster... clusters) {
        for (Cluster cluster : clusters) {
            awaitBody(cluster, "/v1/health/service/web?peer=other", "version-" + version);
        }
    }

    private static void awaitHeartbeat(Cluster cluster) {
        Pattern heartbeat = Pattern.compile("\"LastHeartbeat\":\\s*\"([^\"]+)\"");
        Set<String> seen = new HashSet<>();
        await().atMost(LIMIT).until(() -> {
            heartbeat.matcher(get(cluster, "/v1/peering/other")).results().forEach(match -> seen.add(match.group(1)));
            return seen.size() > 1;
        });
    }

    private static void awaitBody(Cluster cluster, String path, String expected) {
        await().atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(get(cluster, path)).contains(expected));
    }

    private interface Call {
        HttpResponse send(HttpConnection connection) throws IOException;
    }

    private static String get(Cluster cluster, String path) throws IOException {
        return send(cluster, connection -> connection.get(path));
    }

    private static String send(Cluster cluster, Call call) throws IOException {
        ServerProcess server = cluster.servers().stream()
                .filter(ServerProcess::isAlive)
                .findFirst()
                .orElseThrow();
        try (HttpConnection connection = cluster.connect(server, LIMIT)) {
            HttpResponse response = call.send(connection);
            assertThat(response.ok()).as(response.body()).isTrue();
            return response.body();
        }
    }
}
