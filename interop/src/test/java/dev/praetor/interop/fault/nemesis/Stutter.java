package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;

/** Pauses one random server after another for about an election timeout. */
record Stutter() implements Nemesis {

    @Override
    public String name() {
        return "stutter";
    }

    @Override
    public boolean appliesTo(Cluster cluster) {
        return cluster.servers().size() > 1;
    }

    @Override
    public void inject(Cluster cluster, FaultContext context) throws IOException {
        for (int round = 0; round < 8; round++) {
            ServerProcess server = cluster.any(context.random());
            server.pause();
            context.sleep(Duration.ZERO, Duration.ofMillis(1200));
            server.resume();
            context.sleep(Duration.ofMillis(100));
        }
    }
}
