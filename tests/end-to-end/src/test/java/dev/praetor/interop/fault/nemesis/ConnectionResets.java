package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.Layout;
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
    public boolean appliesTo(Layout layout) {
        return layout.network() && layout.servers() > 1;
    }

    @Override
    public Effect inject(Cluster cluster, FaultContext context) throws IOException {
        long total = 0;
        for (int round = 0; round < 12; round++) {
            ServerProcess server = cluster.any(context.random());
            long reset = server.resetConnections();
            total += reset;
            context.print("reset " + reset + " connections of " + server.name());
            context.sleep(Duration.ofMillis(100), Duration.ofMillis(500));
        }
        return new Effect(total > 0, "connections were reset");
    }
}
