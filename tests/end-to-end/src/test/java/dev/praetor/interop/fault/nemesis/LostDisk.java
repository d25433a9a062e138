package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import org.awaitility.Awaitility;

/** Replaces the leader with an empty server that has the same name and address, but a new node ID. */
record LostDisk() implements Nemesis {

    private static final Duration LIMIT = Duration.ofMinutes(3);

    @Override
    public String name() {
        return "lost disk of leader";
    }

    @Override
    public boolean appliesTo(Layout layout) {
        return layout.servers() >= 3;
    }

    @Override
    public Effect inject(Cluster cluster, FaultContext context) throws IOException {
        ServerProcess server = Victim.LEADER.of(cluster, context.random()).getFirst();
        context.print(server.name() + " loses its data directory");
        String oldId = server.nodeId();
        server.kill();
        server.deleteData();
        context.sleep(Duration.ofSeconds(1), Duration.ofSeconds(4));
        server.start();
        cluster.awaitWritable(LIMIT);
        cluster.awaitVoters(LIMIT);
        try (HttpConnection connection = cluster.connect(server)) {
            Awaitility.await("removal of the old ID")
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(
                            () -> connection.get("/v1/operator/raft/configuration"),
                            response -> response.ok() && !response.body().contains(oldId));
        }
        return new Effect(!server.nodeId().equals(oldId), server.name() + " votes under a new ID");
    }
}
