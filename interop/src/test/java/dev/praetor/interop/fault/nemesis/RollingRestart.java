package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;

/** Stops each server in turn with SIGTERM and restarts it, waiting until it accepts writes before moving on. */
record RollingRestart() implements Nemesis {

    @Override
    public String name() {
        return "rolling restart";
    }

    @Override
    public boolean appliesTo(Cluster cluster) {
        return true;
    }

    @Override
    public void inject(Cluster cluster, FaultContext context) throws IOException {
        for (ServerProcess server : cluster.servers()) {
            context.print("restart " + server.name());
            server.terminate();
            server.start();
            cluster.awaitWritable(Duration.ofSeconds(60));
        }
    }
}
