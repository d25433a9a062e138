package dev.praetor.bench.scenario;

import dev.praetor.bench.load.CheckedServices;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.subject.Servers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The cost of cluster-owned instances on three durable servers: heartbeats, registrations and reads as the number of
 * instances grows, and then HTTP checks on a new cluster.
 *
 * @param scale the factor for the numbers of instances and checks
 */
public record Agentless(Load load, double scale) {

    public static final String NAME = "agentless";

    private static final List<Integer> SIZES = List.of(100, 5_000, 50_000);
    private static final int HTTP_CHECKS = 10_000;
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final int CLIENTS = 16;
    private static final Pattern LAST_LOG_INDEX = Pattern.compile("\"last_log_index\": ?\"(\\d+)\"");
    private static final Servers.Settings CLUSTER = new Servers.Settings(
            3,
            0,
            false,
            false,
            List.of(
                    "enable_debug = true",
                    "disable_coordinates = true",
                    "agentless { agent_api = true, check_cidrs = [\"127.0.0.1/32\"] }"),
            null);

    /** CPU microseconds per request, summed over the servers. */
    private record RequestCosts(
            double kvRead, double heartbeat, double read, double register, double heartbeatEntries) {}

    public List<Measurement> measure(String executable) throws IOException, InterruptedException {
        List<Measurement> results = new ArrayList<>();
        try (Servers cluster = Servers.start(executable, CLUSTER)) {
            results.addAll(requests(cluster));
        }
        try (CheckedServices targets = new CheckedServices();
                Servers cluster = Servers.start(executable, CLUSTER)) {
            results.addAll(probes(cluster, targets));
        }
        return results;
    }

    private List<Measurement> requests(Servers cluster) throws IOException {
        int smallest = scaled(SIZES.getFirst());
        Bulk.send(cluster, smallest, number -> withTtl(number, 80));
        costs(cluster, smallest, load.warmUp());
        RequestCosts base = costs(cluster, smallest, load.time());
        List<Measurement> results = new ArrayList<>(rows(smallest, base));
        for (int step = 1; step < SIZES.size(); step++) {
            int registered = scaled(SIZES.get(step - 1));
            int size = scaled(SIZES.get(step));
            Bulk.send(cluster, size - registered, number -> withTtl(registered + number, 80));
            RequestCosts costs = costs(cluster, size, load.time());
            results.addAll(rows(size, costs));
            String relative = " relative to " + smallest + " instances (budget: about 1)";
            results.add(row(size + " instances: read" + relative, "x", costs.read() / base.read()));
            results.add(row(size + " instances: registration" + relative, "x", costs.register() / base.register()));
        }
        return results;
    }

    private static List<Measurement> rows(int size, RequestCosts costs) {
        String prefix = size + " instances: ";
        return List.of(
                row(prefix + "CPU per KV read", "us", costs.kvRead()),
                row(prefix + "CPU per heartbeat", "us", costs.heartbeat()),
                row(prefix + "heartbeat relative to KV read (budget: 1)", "x", costs.heartbeat() / costs.kvRead()),
                row(prefix + "Raft entries during heartbeats (budget: 0)", "", costs.heartbeatEntries()),
                row(prefix + "CPU per read", "us", costs.read()),
                row(prefix + "CPU per registration", "us", costs.register()));
    }

    private static RequestCosts costs(Servers cluster, int size, Duration time) throws IOException {
        double kvRead = cpuPerRequest(cluster, time, 1, _ -> Requests.get("/v1/kv/bench/probe"));
        long before = lastLogIndex(cluster);
        double heartbeat = cpuPerRequest(
                cluster, time, size, number -> Requests.put("/v1/agent/check/pass/service:i-" + number, ""));
        double entries = lastLogIndex(cluster) - before;
        double read = cpuPerRequest(cluster, time, size, number -> Requests.get("/v1/agent/service/i-" + number));
        // Each pass over the instances has another port, so that every registration is a change.
        int port = 1000 + size % 1009;
        double register =
                cpuPerRequest(cluster, time, 2 * size, number -> withTtl(number % size, port + number / size));
        return new RequestCosts(kvRead, heartbeat, read, register, entries);
    }

    private static double cpuPerRequest(Servers cluster, Duration time, int distinct, IntFunction<byte[]> request)
            throws IOException {
        List<byte[]> requests = IntStream.range(0, distinct).mapToObj(request).toList();
        Load length = new Load(time, Duration.ofMillis(500), 0, 0);
        List<Measurement> results = new ClosedLoop(NAME, CLIENTS, length, Double.NaN, _ -> requests).run(cluster);
        if (results.getLast().name().contains("FAILED")) {
            throw new IOException(NAME + ": " + (long) results.getLast().value() + " requests failed");
        }
        return results.getFirst().value();
    }

    private List<Measurement> probes(Servers cluster, CheckedServices targets) throws IOException {
        int checks = scaled(HTTP_CHECKS);
        // The instances come first, so that the heap grows only by their checks.
        Bulk.send(cluster, checks, number -> registration(number, 80, "null"));
        double heap = heapPerServer(cluster);
        Bulk.send(
                cluster,
                checks,
                number -> registration(
                        number,
                        80,
                        "{\"HTTP\": \"%s\", \"Interval\": \"%ds\"}"
                                .formatted(targets.url(number), INTERVAL.toSeconds())));
        Pause.ofMillis(load.warmUp().multipliedBy(3).toMillis());

        // Whole intervals contain every check equally often.
        Duration time =
                INTERVAL.multipliedBy(Math.max(1, load.time().multipliedBy(4).dividedBy(INTERVAL)));
        ResourceUsage usage = ResourceUsage.of(cluster);
        long before = targets.checkCount();
        Pause.ofMillis(time.toMillis());
        double micros = usage.cpuMicros();
        double probes = targets.checkCount() - before;
        String prefix = checks + " HTTP checks: ";
        return List.of(
                row(prefix + "probes per check and interval", "", probes / checks / time.dividedBy(INTERVAL)),
                row(prefix + "CPU of all servers (budget: 0.3)", "cores", micros / 1e3 / time.toMillis()),
                row(prefix + "CPU per probe", "us", micros / probes),
                row(
                        prefix + "heap per check and server (budget: 2,048)",
                        "B",
                        (heapPerServer(cluster) - heap) / checks),
                row(
                        prefix + "threads of all servers",
                        "",
                        cluster.process(cluster.servers()).threadNanos().size()));
    }

    private static double heapPerServer(Servers cluster) throws IOException {
        double bytes = 0;
        for (InetSocketAddress server : cluster.servers()) {
            try (SimpleClient client = new SimpleClient(server)) {
                bytes += LiveHeap.bytes(client);
            }
        }
        return bytes / cluster.servers().size();
    }

    private static long lastLogIndex(Servers cluster) throws IOException {
        try (SimpleClient client = new SimpleClient(cluster.address())) {
            Matcher index = LAST_LOG_INDEX.matcher(
                    client.mustCall(Requests.get("/v1/agent/self")).body());
            if (!index.find()) {
                throw new IOException("agent/self has no last_log_index");
            }
            return Long.parseLong(index.group(1));
        }
    }

    private static byte[] withTtl(int number, int port) {
        return registration(number, port, "{\"TTL\": \"1h\", \"Status\": \"passing\"}");
    }

    private static byte[] registration(int number, int port, String check) {
        return Requests.put(
                "/v1/agent/service/register",
                "{\"ID\": \"i-%d\", \"Name\": \"bench-%d\", \"Address\": \"127.0.0.1\", \"Port\": %d, \"Check\": %s}"
                        .formatted(number, number / 25, port, check));
    }

    private int scaled(int count) {
        return Math.max(1, (int) (count * scale));
    }

    private static Measurement row(String name, String unit, double value) {
        return new Measurement(NAME + ", " + name, unit, value);
    }
}
