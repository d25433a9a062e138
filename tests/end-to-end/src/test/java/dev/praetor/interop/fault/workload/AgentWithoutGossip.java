package dev.praetor.interop.fault.workload;

import static org.awaitility.Awaitility.await;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.util.List;

/**
 * A client agent that sends heartbeats. Faults hit only the servers, so its {@code serfHealth} check must never change.
 * Owned by the fault thread.
 */
public final class AgentWithoutGossip implements AutoCloseable {

    private final Cluster cluster;
    private final ServerProcess process;

    /** The passing check, which includes its modify index. */
    private final String joined;

    /** Starts the agent, and waits until it has joined. */
    public AgentWithoutGossip(Cluster cluster) throws IOException {
        this.cluster = cluster;
        process = cluster.startClientAgent("gossip_lan { enabled = false }");
        try {
            joined = checks("passing");
        } catch (RuntimeException failure) {
            process.close();
            throw failure;
        }
    }

    private String checks(String containing) {
        try (HttpConnection connection = cluster.connect(cluster.servers().getFirst())) {
            return await("the check of the agent without gossip")
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(
                            () -> connection
                                    .get("/v1/health/node/" + process.name() + "?consistent")
                                    .body(),
                            body -> body.contains(containing));
        }
    }

    /** The cluster must be healed first. */
    public List<String> violations() throws IOException {
        String now = checks("serfHealth");
        return now.equals(joined)
                ? List.of()
                : List.of("the check changed from " + joined + " to " + now + "; the agent's log:\n" + process.log());
    }

    @Override
    public void close() throws IOException {
        process.close();
    }
}
