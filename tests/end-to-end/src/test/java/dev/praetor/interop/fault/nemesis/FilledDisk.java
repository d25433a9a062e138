package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import org.awaitility.Awaitility;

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
        fillUntilExit(cluster, server);
        int status = server.awaitExit();
        context.print(server.name() + " exited with status " + status);
        context.sleep(Duration.ZERO, Duration.ofSeconds(1));
        server.dedicatedDisk().orElseThrow().fill(false);
        server.start();
        return new Effect(
                status != 0 && server.log().substring(logged).contains("No space left"),
                "a lack of space stopped " + server.name());
    }

    /**
     * Only a failed append stops the server, and RocksDB has reserved megabytes for the log. Check-and-set writes that
     * fail use that space up without changing the state. The history journal frees space meanwhile.
     */
    private static void fillUntilExit(Cluster cluster, ServerProcess server) throws IOException {
        String value = "x".repeat(400_000);
        try (HttpConnection connection = cluster.connect(server)) {
            Awaitility.await(server.name() + " exits")
                    .atMost(Duration.ofMinutes(2))
                    .pollInSameThread()
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> {
                        server.dedicatedDisk().orElseThrow().fill(true);
                        for (int i = 0; i < 4 && server.isAlive(); i++) {
                            connection.put("/v1/kv/fault-probe?cas=1", value);
                        }
                        return !server.isAlive();
                    });
        }
    }
}
