package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;

/** Repeatedly resets the RPC and Raft connections of a random server. */
record ConnectionResets() implements Nemesis {

    @Override
    public String name() {
        return "connection resets";
    }

    @Override
    public boolean appliesTo(Cluster cluster) {
        return cluster.hasNetwork() && cluster.servers().size() > 1;
    }

    @Override
    public void inject(Cluster cluster, FaultContext context) throws IOException {
        for (int round = 0; round < 12; round++) {
            ServerProcess server = cluster.any(context.random());
            context.print("reset " + server.resetConnections() + " connections of " + server.name());
            context.sleep(Duration.ofMillis(100), Duration.ofMillis(500));
        }
    }
}
