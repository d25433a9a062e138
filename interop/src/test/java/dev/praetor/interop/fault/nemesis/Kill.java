package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Kills servers with SIGKILL and restarts them after a delay. */
record Kill(Victim victim) implements Nemesis {

    @Override
    public String name() {
        return "kill " + victim.words();
    }

    @Override
    public boolean fits(Cluster cluster) {
        return victim.existsAmong(cluster.servers().size());
    }

    @Override
    public void strike(Cluster cluster, FaultContext instant) throws IOException {
        List<ServerProcess> victims = victim.of(cluster, instant.random());
        for (ServerProcess server : victims) {
            instant.print("kill -9 " + server.name());
            server.kill();
        }
        instant.last(Duration.ofMillis(100), Duration.ofSeconds(4));
        for (ServerProcess server : victims) {
            server.start();
        }
    }
}
