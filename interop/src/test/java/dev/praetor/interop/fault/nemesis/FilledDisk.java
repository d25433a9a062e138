package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;

/** Fills a server's private disk with real data. */
record FilledDisk(Victim victim) implements Nemesis {

    @Override
    public String name() {
        return "filled disk of " + victim.label();
    }

    @Override
    public boolean appliesTo(Cluster cluster) {
        return victim.existsAmong(cluster.servers().size())
                && cluster.servers().stream()
                        .allMatch(server -> server.dedicatedDisk().isPresent());
    }

    @Override
    public void inject(Cluster cluster, FaultContext context) throws IOException {
        for (ServerProcess server : victim.of(cluster, context.random())) {
            context.print("disk of " + server.name() + " is filled");
            server.dedicatedDisk().orElseThrow().fill(true);
            int status = server.awaitExit();
            context.print(server.name() + " exited with status " + status);
            context.sleep(Duration.ZERO, Duration.ofSeconds(1));
            server.dedicatedDisk().orElseThrow().fill(false);
            server.start();
        }
    }
}
