package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** Adds a server, waits until it is a voter, and makes it leave. */
record MembershipChange() implements Nemesis {

    private static final Duration LIMIT = Duration.ofMinutes(3);

    @Override
    public String name() {
        return "membership change";
    }

    @Override
    public boolean appliesTo(Layout layout) {
        return layout.servers() >= 3;
    }

    @Override
    public Effect inject(Cluster cluster, FaultContext context) throws IOException {
        int before = cluster.servers().size();
        ServerProcess added = cluster.addServer();
        context.print(added.name() + " joins");
        try {
            awaitPeers(cluster, before + 1);
            context.print(added.name() + " is a voter");
            context.sleep(Duration.ofMillis(500), Duration.ofSeconds(2));
            leave(cluster, added);
            added.awaitExit();
            context.print(added.name() + " has left");
        } finally {
            cluster.forget(added);
        }
        awaitPeers(cluster, before);
        return new Effect(
                added.exitStatus().equals(Optional.of(0)), added.name() + " became a voter and left gracefully");
    }

    /** The response may be late, or lost when the server exits, so the caller waits for the exit instead. */
    private static void leave(Cluster cluster, ServerProcess server) {
        try (HttpConnection connection = cluster.connect(server)) {
            connection.put("/v1/agent/leave", "");
        } catch (IOException timeout) {
            // The caller checks that the server exits.
        }
    }

    private static void awaitPeers(Cluster cluster, int voters) throws IOException {
        try (HttpConnection connection = cluster.connect(cluster.servers().getFirst())) {
            Awaitility.await()
                    .atMost(LIMIT)
                    .pollInterval(Duration.ofMillis(50))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> count(
                                    connection
                                            .get("/v1/operator/raft/configuration")
                                            .body(),
                                    "\"Voter\": ?true")
                            == voters);
        } catch (ConditionTimeoutException timeout) {
            throw new IOException("not " + voters + " voters within " + LIMIT, timeout);
        }
    }

    private static int count(String text, String pattern) {
        return text.split(pattern, -1).length - 1;
    }
}
