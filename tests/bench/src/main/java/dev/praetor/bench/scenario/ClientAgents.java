package dev.praetor.bench.scenario;

import dev.praetor.bench.load.LoadBalancer;
import dev.praetor.bench.load.OpenLoop;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.report.Outcome;
import dev.praetor.bench.subject.Servers;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Compares the subjects as new client agents of one warm server. The load leaves the machine mostly idle, so latency does
 * not measure the wait for a core. Closing it stops the server.
 */
public final class ClientAgents implements Closeable {

    public static final String START = "clients/start";

    private static final Duration SERVER_WARM_UP = Duration.ofSeconds(20);
    private static final int SERVER_WARM_UP_RATE = 300;
    private static final int DEFAULT_RATE = 50;

    private static final Duration COLD_TIME = Duration.ofSeconds(12);

    private final Servers cluster;
    private final Production.Settings settings;
    private final ProductionData data;
    private final AtomicInteger seeds = new AtomicInteger();

    /** Starts the server, fills it and warms it up. */
    public ClientAgents(String server, Production.Settings settings) throws IOException, InterruptedException {
        this.settings = settings;
        // With a multiple of five nodes, all services have the same number of instances.
        data = new ProductionData(5 * Math.max(1, (int) (100 * settings.scale())));
        cluster = Servers.start(server, new Servers.Settings(1, 0, true, true, List.of(Production.CONNECTION_LIMIT)));
        try (LoadBalancer balancer = new LoadBalancer(cluster.servers())) {
            ProductionData.createToken(cluster.address());
            Production.fill(data, balancer);
            // Through a client agent, because the server's RPCs and streams need the warm-up.
            try (LoadedClient client = new LoadedClient(cluster, data, List.of(server))) {
                // On a busy machine, requests would pile up while the watches load.
                client.startWatches();
                client.awaitWatches();
                try (OpenLoop load = client.startLoad(SERVER_WARM_UP_RATE, 0)) {
                    load.sleepUntil(Collections.min(List.of(SERVER_WARM_UP, settings.warmUp())));
                }
            }
        } catch (IOException failure) {
            cluster.close();
            throw failure;
        }
    }

    /** Measures a new agent on one core, and then restarts it. */
    public Outcome measureStart(String executable) throws IOException, InterruptedException {
        try (LoadedClient client = new LoadedClient(cluster, data, List.of("taskset", "-c", "0", executable));
                OpenLoop load = startLoad(client)) {
            load.sleepUntil(COLD_TIME);
            double p99 = load.finish().percentileNanos(0.99) / 1e6;
            return new Outcome(
                    List.of(
                            new Measurement(START + ": p99", "ms", p99, 2),
                            new Measurement(START + ": until all watches have resumed", "s", client.awaitWatches()),
                            new Measurement(
                                    START + ": CPU so far",
                                    "s",
                                    client.process().cpuMicros() / 1e6),
                            new Measurement(START + ": restart until all watches resume", "s", client.restart()),
                            new Measurement(START + ": failed requests", "", (double) client.failures())),
                    client.failures() == 0);
        }
    }

    private OpenLoop startLoad(LoadedClient client) {
        // The load comes first, because starting the watchers' threads would give them a head start.
        OpenLoop load = client.startLoad(settings.rate().orElse(DEFAULT_RATE), seeds.incrementAndGet());
        client.startWatches();
        return load;
    }

    @Override
    public void close() throws IOException {
        cluster.close();
    }
}
