package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.Layout;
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
    public boolean appliesTo(Layout layout) {
        return victim.existsAmong(layout.servers());
    }

    @Override
    public Effect inject(Cluster cluster, FaultContext context) throws IOException {
        List<ServerProcess> victims = victim.of(cluster, context.random());
        for (ServerProcess server : victims) {
            context.print("pause " + server.name());
            server.pause();
        }
        Effect effect = frozen(victims);
        context.sleep(Duration.ofMillis(200), Duration.ofSeconds(6));
        for (ServerProcess server : victims) {
            server.resume();
        }
        return effect;
    }

    static Effect frozen(List<ServerProcess> servers) {
        return Effect.await(
                () -> servers.stream().allMatch(ServerProcess::isFrozen),
                "SIGSTOP froze " + servers.stream().map(ServerProcess::name).toList());
    }
}
