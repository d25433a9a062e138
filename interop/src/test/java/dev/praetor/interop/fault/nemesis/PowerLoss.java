package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Kills servers with SIGKILL and discards their unsynced data. */
record PowerLoss(Victim victim) implements Nemesis {

    @Override
    public String name() {
        return "power loss of " + victim.label();
    }

    @Override
    public boolean appliesTo(Cluster cluster) {
        return victim.existsAmong(cluster.servers().size()) && cluster.controlsDisks();
    }

    @Override
    public void inject(Cluster cluster, FaultContext context) throws IOException {
        List<ServerProcess> victims = victim.of(cluster, context.random());
        for (ServerProcess server : victims) {
            server.kill();
        }
        for (ServerProcess server : victims) {
            context.print("power loss of " + server.name() + ", "
                    + server.faults().orElseThrow().losePower() + " bytes not synced");
        }
        context.sleep(Duration.ofMillis(100), Duration.ofSeconds(2));
        for (ServerProcess server : victims) {
            server.start();
        }
    }
}
