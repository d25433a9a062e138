package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.Layout;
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
    public boolean appliesTo(Layout layout) {
        return victim.existsAmong(layout.servers()) && layout.faultyDisks();
    }

    @Override
    public Effect inject(Cluster cluster, FaultContext context) throws IOException {
        List<ServerProcess> victims = victim.of(cluster, context.random());
        Effect killed = Kill.together(victims, context);
        for (ServerProcess server : victims) {
            context.print("power loss of " + server.name() + ", "
                    + server.faults().orElseThrow().losePower() + " bytes not synced");
        }
        context.sleep(Duration.ofMillis(100), Duration.ofSeconds(2));
        for (ServerProcess server : victims) {
            server.start();
        }
        return killed.and(new Effect(cluster.controlsDisks(), "only synced data was kept"));
    }
}
