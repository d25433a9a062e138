package dev.praetor.interop.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.json.JsonTree;
import dev.praetor.interop.agent.RaftProgress;
import dev.praetor.interop.doctor.Doctor;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.HttpResponse;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/** Sends an operator's requests to the servers of a cluster. */
record Operator(Cluster cluster) {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    HttpResponse get(ServerProcess server, String path) throws IOException {
        try (HttpConnection connection = cluster.connect(server, TIMEOUT)) {
            return connection.get(path);
        }
    }

    HttpResponse put(ServerProcess server, String path, String body) throws IOException {
        try (HttpConnection connection = cluster.connect(server, TIMEOUT)) {
            return connection.put(path, body);
        }
    }

    /** Returns the node names of the voters in a server's Raft configuration, sorted. */
    List<String> voters(ServerProcess server) throws IOException {
        return objects(get(server, "/v1/operator/raft/configuration?stale"), "Servers").stream()
                .filter(peer -> Boolean.TRUE.equals(peer.get("Voter")))
                .map(peer -> String.valueOf(peer.get("Node")))
                .sorted()
                .toList();
    }

    /** Runs the assertions until they pass. A server that is not listening yet counts as a failure. */
    static Doctor doctor(ServerProcess server) {
        String address = server.http() instanceof InetSocketAddress tcp
                ? tcp.getHostString() + ":" + tcp.getPort()
                : "unix://" + server.http();
        return new Doctor(Map.of("CONSUL_HTTP_ADDR", address));
    }

    static void eventually(ThrowingRunnable assertions) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(250))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(assertions);
    }

    /** Returns the objects in a list field of a successful response. */
    static List<Map<?, ?>> objects(HttpResponse response, String field) {
        assertThat(response.status()).as(response.body()).isEqualTo(200);
        Map<?, ?> body = (Map<?, ?>)
                Objects.requireNonNull(JsonTree.parse(response.body().getBytes(StandardCharsets.UTF_8)));
        return ((List<?>) Objects.requireNonNull(body.get(field)))
                .stream().<Map<?, ?>>map(each -> (Map<?, ?>) each).toList();
    }

    /** Waits until a server has applied every entry that is now in any server's log. */
    void awaitApplied(ServerProcess server) throws IOException {
        for (ServerProcess other : cluster.servers()) {
            RaftProgress.awaitApplied(
                    () -> get(server, "/v1/agent/self").body(),
                    get(other, "/v1/agent/self").body());
        }
    }
}
