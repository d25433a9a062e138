package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.Layout;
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
    public boolean appliesTo(Layout layout) {
        return victim.existsAmong(layout.servers()) && layout.diskMegabytes() > 0;
    }

    @Override
    public Effect inject(Cluster cluster, FaultContext context) throws IOException {
        ServerProcess server = victim.of(cluster, context.random()).getFirst();
        int logged = server.log().length();
        context.print("disk of " + server.name() + " is filled");
        server.dedicatedDisk().orElseThrow().fill(true);
        int status = server.awaitExit();
        context.print(server.name() + " exited with status " + status);
        context.sleep(Duration.ZERO, Duration.ofSeconds(1));
        server.dedicatedDisk().orElseThrow().fill(false);
        server.start();
        return new Effect(
                status != 0 && server.log().substring(logged).contains("No space left"),
                "a lack of space stopped " + server.name());
    }
}
