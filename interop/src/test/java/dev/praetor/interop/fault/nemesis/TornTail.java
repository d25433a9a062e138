package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.LogFiles;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.util.List;

/** Simulates a crash during an append by killing servers and adding a partial record to their logs. */
record TornTail(Victim victim) implements Nemesis {

    @Override
    public String name() {
        return "torn log tail of " + victim.label();
    }

    @Override
    public boolean appliesTo(Cluster cluster) {
        return victim.existsAmong(cluster.servers().size());
    }

    @Override
    public void inject(Cluster cluster, FaultContext context) throws IOException {
        List<ServerProcess> victims = victim.of(cluster, context.random());
        for (ServerProcess server : victims) {
            server.kill();
        }
        for (ServerProcess server : victims) {
            context.print("torn log tail of " + server.name() + ": "
                    + LogFiles.of(server.data()).tear(context.random()));
            server.start();
        }
    }
}
