package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Kills servers with SIGKILL and restarts them after a delay. */
record Kill(Victim victim) implements Nemesis {
    private static final int KILLED_STATUS = 128 + 9;

    @Override
    public String name() {
        return "kill " + victim.label();
    }

    @Override
    public boolean appliesTo(Layout layout) {
        return victim.existsAmong(layout.servers());
    }

    @Override
    public Effect inject(Cluster cluster, FaultContext context) throws IOException {
        List<ServerProcess> victims = victim.of(cluster, context.random());
        Effect killed = together(victims, context);
        context.sleep(Duration.ofMillis(100), Duration.ofSeconds(4));
        for (ServerProcess server : victims) {
            server.start();
        }
        return killed;
    }

    /** Signals all servers before it waits for any, so that none has time to finish a write. */
    static Effect together(List<ServerProcess> victims, FaultContext context) throws IOException {
        boolean killed = victims.stream().allMatch(ServerProcess::isAlive);
        victims.forEach(ServerProcess::sendKill);
        for (ServerProcess server : victims) {
            context.print("kill -9 " + server.name());
            killed &= server.awaitExit() == KILLED_STATUS;
        }
        return new Effect(
                killed,
                "SIGKILL ended " + victims.stream().map(ServerProcess::name).toList());
    }
}
