package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Pauses one random server after another for about an election timeout. */
record Stutter() implements Nemesis {

    @Override
    public String name() {
        return "stutter";
    }

    @Override
    public boolean appliesTo(Layout layout) {
        return layout.servers() > 1;
    }

    @Override
    public Effect inject(Cluster cluster, FaultContext context) throws IOException {
        boolean frozen = true;
        for (int round = 0; round < 8; round++) {
            ServerProcess server = cluster.any(context.random());
            server.pause();
            frozen &= Pause.frozen(List.of(server)).observed();
            context.sleep(Duration.ZERO, Duration.ofMillis(1200));
            server.resume();
            context.sleep(Duration.ofMillis(100));
        }
        return new Effect(frozen, "SIGSTOP froze each server that was chosen");
    }
}
