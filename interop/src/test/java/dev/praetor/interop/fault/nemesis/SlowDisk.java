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
        return "slow disk of " + victim.words();
    }

    @Override
    public boolean fits(Cluster cluster) {
        return victim.existsAmong(cluster.servers().size()) && cluster.controlsDisks();
    }

    @Override
    public void strike(Cluster cluster, FaultContext instant) throws IOException {
        List<ServerProcess> victims = victim.of(cluster, instant.random());
        Duration delay = Duration.ofMillis(instant.random().nextLong(10, 500));
        for (ServerProcess server : victims) {
            instant.print("syncs of " + server.name() + " take " + delay.toMillis() + " ms longer");
            server.faults().orElseThrow().slowSyncs(delay);
        }
        instant.last(Duration.ofSeconds(1), Duration.ofSeconds(5));
        victims.forEach(server -> server.faults().ifPresent(DiskAndClock::heal));
    }
}
