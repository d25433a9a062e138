package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.DiskAndClock;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;

/**
 * Fails syncs or simulates a full disk. The server must exit rather than continue without its log
 * (docs/internals/decisions.md#raft-storage-is-praetors-own), and must start again once the disk recovers.
 */
record BrokenDisk(Victim victim, boolean full) implements Nemesis {

    @Override
    public String name() {
        return (full ? "full disk of " : "failing disk of ") + victim.label();
    }

    @Override
    public boolean appliesTo(Layout layout) {
        return victim.existsAmong(layout.servers()) && layout.faultyDisks();
    }

    @Override
    public Effect inject(Cluster cluster, FaultContext context) throws IOException {
        ServerProcess server = victim.of(cluster, context.random()).getFirst();
        DiskAndClock disk = server.faults().orElseThrow();
        context.print((full ? "full" : "failing") + " disk of " + server.name());
        long hits = disk.hits();
        if (full) {
            disk.fill();
        } else {
            disk.failSyncs();
        }
        int status = server.awaitExit();
        context.print(server.name() + " exited with status " + status);
        context.sleep(Duration.ZERO, Duration.ofSeconds(1));
        disk.heal();
        server.start();
        return new Effect(disk.hits() > hits && status != 0, "an I/O error stopped " + server.name());
    }
}
