package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Pauses servers with SIGSTOP and resumes them with SIGCONT after a delay. */
record Pause(Victim victim) implements Nemesis {

    @Override
    public String name() {
        return "pause " + victim.label();
    }

    @Override
    public boolean appliesTo(Cluster cluster) {
        return victim.existsAmong(cluster.servers().size());
    }

    @Override
    public void inject(Cluster cluster, FaultContext context) throws IOException {
        List<ServerProcess> victims = victim.of(cluster, context.random());
        for (ServerProcess server : victims) {
            context.print("pause " + server.name());
            server.pause();
        }
        context.sleep(Duration.ofMillis(200), Duration.ofSeconds(6));
        for (ServerProcess server : victims) {
            server.resume();
        }
    }
}
