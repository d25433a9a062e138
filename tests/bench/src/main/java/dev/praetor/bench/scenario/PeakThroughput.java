package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Bulk;
import dev.praetor.bench.load.Latencies;
import dev.praetor.bench.load.LoadClient;
import dev.praetor.bench.load.Reaction;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.report.Outcome;
import dev.praetor.bench.subject.ProcessMetrics;
import dev.praetor.bench.subject.Servers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A closed-loop load on the leader of durable servers: each client sends its next request when it receives a response.
 * Only responses with status 200 count toward the rate and the CPU time per request.
 */
public enum PeakThroughput {
    ONE_WRITER("put-1", 1, Double.NaN, Double.NaN),
    WRITES("put-64", 64, 0.2, 2),
    DEFAULT_READS("get-default", 64, 0.3, Double.NaN),
    CONSISTENT_READS("get-consistent", 64, 0.25, Double.NaN);

    private static final int KEYS = 1000;

    private final String label;
    private final int clients;
    private final double cpuBudget;
    private final double rateBudget;

    public record Settings(int servers, Duration warmUp, Duration time) {}

    PeakThroughput(String label, int clients, double cpuBudget, double rateBudget) {
        this.label = label;
        this.clients = clients;
        this.cpuBudget = cpuBudget;
        this.rateBudget = rateBudget;
    }

    public String label() {
        return label;
    }

    public Outcome measure(String executable, Settings settings) throws IOException, InterruptedException {
        Latencies latencies = new Latencies();
        try (Servers cluster = Servers.start(
                        executable, new Servers.Settings(settings.servers(), 0, false, false, List.of()));
                LoadClient load = new LoadClient(latencies)) {
            List<byte[]> requests = prepare(cluster);
            int[] failures = new int[1];
            int[] sent = new int[1];
            Reaction next = (_, status, _) -> {
                failures[0] += status == 200 ? 0 : 1;
                return requests.get(sent[0]++ % requests.size());
            };
            load.open(cluster.address(), clients, 100);
            for (int client = 0; client < clients; client++) {
                load.send(client, requests.get(client));
            }
            load.run(System.nanoTime() + settings.warmUp().toNanos(), next, () -> false);
            latencies.clear();
            failures[0] = 0;

            ProcessMetrics process = cluster.process(cluster.servers());
            long cpuBefore = process.cpuMicros();
            long started = System.nanoTime();
            load.run(started + settings.time().toNanos(), next, () -> false);
            double seconds = (System.nanoTime() - started) / 1e9;
            double succeeded = latencies.count() - failures[0];
            double cpu = (process.cpuMicros() - cpuBefore) / succeeded;
            return new Outcome(
                    List.of(
                            new Measurement(label + ": CPU per request", "us", cpu, cpuBudget),
                            Measurement.atLeast(label + ": rate", "1/s", succeeded / seconds, rateBudget),
                            new Measurement(label + ": p50", "us", latencies.percentileNanos(0.5) / 1e3),
                            new Measurement(label + ": p99", "us", latencies.percentileNanos(0.99) / 1e3),
                            new Measurement(label + ": resident memory", "MB", process.residentBytes() / 1e6),
                            new Measurement(label + ": failed requests", "", failures[0])),
                    failures[0] == 0);
        }
    }

    /** Stores the data, and returns the requests to send. */
    private List<byte[]> prepare(Servers cluster) throws IOException {
        if (this == ONE_WRITER || this == WRITES) {
            return IntStream.range(0, 10 * KEYS)
                    .mapToObj(key -> Requests.put("/v1/kv/bench/put/" + key % KEYS, "value-" + key))
                    .toList();
        }
        Bulk.send(cluster.address(), KEYS, key -> Requests.put("/v1/kv/bench/get/" + key, "v".repeat(100)));
        return IntStream.range(0, KEYS)
                .mapToObj(key ->
                        Requests.get("/v1/kv/bench/get/" + key + (this == CONSISTENT_READS ? "?consistent" : "")))
                .toList();
    }
}
