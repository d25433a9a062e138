package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.DiskAndClock;
import dev.praetor.interop.fault.cluster.Layout;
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
    public boolean appliesTo(Layout layout) {
        return victim.existsAmong(layout.servers()) && layout.faultyDisks();
    }

    @Override
    public Effect inject(Cluster cluster, FaultContext context) throws IOException {
        List<ServerProcess> victims = victim.of(cluster, context.random());
        Duration delay = Duration.ofMillis(context.random().nextLong(10, 500));
        Hits hits = Hits.of(victims);
        for (ServerProcess server : victims) {
            context.print("syncs of " + server.name() + " take " + delay.toMillis() + " ms longer");
            server.faults().orElseThrow().slowSyncs(delay);
        }
        context.sleep(Duration.ofSeconds(1), Duration.ofSeconds(5));
        Effect effect = Effect.await(hits::haveAllGrown, "syncs were delayed");
        victims.forEach(server -> server.faults().ifPresent(DiskAndClock::heal));
        return effect;
    }
}
