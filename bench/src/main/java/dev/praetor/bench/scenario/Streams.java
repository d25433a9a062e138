package dev.praetor.bench.scenario;

import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.load.StreamClient;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/**
 * The streaming counterpart of {@link Watchers}: subscribes to a ten-instance service on the server port, as client
 * agents do, while one instance flaps.
 *
 * @param streams the number of streams, 100 per connection
 * @param warmUpRounds the number of unmeasured changes
 * @param rounds the number of measured changes; each waits until all streams have delivered the previous one
 * @param cpuBudget the {@link Measurement#budget()} for CPU time per change
 */
record Streams(String name, int streams, int warmUpRounds, int rounds, double cpuBudget) implements Scenario {

    private static final String SERVICE = "bench-streamed";
    private static final int INSTANCES = 10;
    private static final int STREAMS_PER_CONNECTION = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Override
    public List<Measurement> run(Target target) throws IOException {
        InetSocketAddress server = target.serverAddress().orElse(null);
        if (server == null) {
            return List.of();
        }
        LongAdder events = new LongAdder();
        List<StreamClient> clients = new ArrayList<>();
        try (SimpleClient writer = new SimpleClient(target.address())) {
            CatalogData.register(writer, SERVICE, INSTANCES);
            ResourceUsage before = ResourceUsage.of(target);
            for (int opened = 0; opened < streams; opened += STREAMS_PER_CONNECTION) {
                clients.add(
                        new StreamClient(server, SERVICE, Math.min(STREAMS_PER_CONNECTION, streams - opened), events));
            }
            // A stream starts with one event per instance and an end-of-snapshot event.
            await(clients, () -> events.sum() >= (long) streams * (INSTANCES + 1));
            double bytes = before.grownBytes();
            for (int round = 0; round < warmUpRounds; round++) {
                flap(writer, clients, events, round);
            }
            ResourceUsage usage = ResourceUsage.of(target);
            long[] slowest = new long[rounds];
            for (int round = 0; round < rounds; round++) {
                slowest[round] = flap(writer, clients, events, warmUpRounds + round);
            }
            double cpu = usage.cpuMicros();
            java.util.Arrays.sort(slowest);
            return List.of(
                    new Measurement(name + ": memory per stream", "B", bytes / streams),
                    new Measurement(name + ": CPU per change", "us", cpu / rounds, cpuBudget),
                    new Measurement(name + ": CPU per delivered event", "us", cpu / ((double) streams * rounds)),
                    new Measurement(name + ": write to last event, median", "ms", slowest[rounds / 2] / 1e6));
        } finally {
            for (StreamClient client : clients) {
                client.close();
            }
        }
    }

    private long flap(SimpleClient writer, List<StreamClient> clients, LongAdder events, int round) throws IOException {
        long before = events.sum();
        long started = System.nanoTime();
        writer.mustCall(CatalogData.registration(SERVICE, 7, round % 2 == 0 ? "critical" : "passing"));
        await(clients, () -> events.sum() >= before + streams);
        return System.nanoTime() - started;
    }

    private void await(List<StreamClient> clients, BooleanSupplier done) throws IOException {
        long started = System.nanoTime();
        while (!done.getAsBoolean()) {
            for (StreamClient client : clients) {
                if (client.failure() != null) {
                    throw new IOException(name + ": " + client.failure());
                }
            }
            if (System.nanoTime() - started > TIMEOUT.toNanos()) {
                throw new IOException(name + ": not all streams delivered the change within " + TIMEOUT);
            }
            try {
                TimeUnit.MICROSECONDS.sleep(200);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", interrupted);
            }
        }
    }
}
