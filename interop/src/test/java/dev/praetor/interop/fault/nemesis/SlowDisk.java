package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.DiskAndClock;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Delays every sync by up to half a second. */
record SlowDisk(Victim victim) implements Nemesis {

    @Override
    public String name() {
        return "slow disk of " + victim.label();
    }

    @Override
    public boolean appliesTo(Cluster cluster) {
        return victim.existsAmong(cluster.servers().size()) && cluster.controlsDisks();
    }

    @Override
    public void inject(Cluster cluster, FaultContext context) throws IOException {
        List<ServerProcess> victims = victim.of(cluster, context.random());
        Duration delay = Duration.ofMillis(context.random().nextLong(10, 500));
        for (ServerProcess server : victims) {
            context.print("syncs of " + server.name() + " take " + delay.toMillis() + " ms longer");
            server.faults().orElseThrow().slowSyncs(delay);
        }
        context.sleep(Duration.ofSeconds(1), Duration.ofSeconds(5));
        victims.forEach(server -> server.faults().ifPresent(DiskAndClock::heal));
    }
}
