package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.Layout;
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
    public boolean appliesTo(Layout layout) {
        return true;
    }

    @Override
    public Effect inject(Cluster cluster, FaultContext context) throws IOException {
        boolean restarted = true;
        for (ServerProcess server : cluster.servers()) {
            context.print("restart " + server.name());
            int starts = server.starts();
            server.terminate();
            server.start();
            restarted &= server.starts() > starts;
            cluster.awaitWritable(Duration.ofSeconds(60));
        }
        return new Effect(restarted, "every server runs in a new process");
    }
}
