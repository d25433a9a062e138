package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.cluster.LogFiles;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Simulates a crash during an append by killing servers and adding a partial record to their Raft logs. */
record TornTail(Victim victim) implements Nemesis {

    @Override
    public String name() {
        return "torn log tail of " + victim.label();
    }

    @Override
    public boolean appliesTo(Layout layout) {
        return victim.existsAmong(layout.servers());
    }

    @Override
    public Effect inject(Cluster cluster, FaultContext context) throws IOException {
        List<ServerProcess> victims = victim.of(cluster, context.random());
        Effect killed = Kill.together(victims, context);
        boolean torn = true;
        for (ServerProcess server : victims) {
            Optional<String> tail =
                    LogFiles.of(server.data().resolve(LogFiles.RAFT)).tear(context.random());
            context.print("torn log tail of " + server.name() + ": " + tail.orElse("no room in the block"));
            torn &= tail.isPresent();
            server.start();
        }
        return killed.and(new Effect(torn, "a partial record was appended"));
    }
}
