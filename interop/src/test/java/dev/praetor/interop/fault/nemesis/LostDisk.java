package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;

/** Replaces the leader with an empty server that has the same name and address, but a new node ID. */
record LostDisk() implements Nemesis {

    @Override
    public String name() {
        return "lost disk of leader";
    }

    @Override
    public boolean appliesTo(Cluster cluster) {
        return cluster.servers().size() >= 3;
    }

    @Override
    public void inject(Cluster cluster, FaultContext context) throws IOException {
        for (ServerProcess server : Victim.LEADER.of(cluster, context.random())) {
            context.print(server.name() + " loses its data directory");
            server.kill();
            server.deleteData();
            context.sleep(Duration.ofSeconds(1), Duration.ofSeconds(4));
            server.start();
        }
    }
}
