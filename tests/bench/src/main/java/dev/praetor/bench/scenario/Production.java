package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Latencies;
import dev.praetor.bench.load.LoadBalancer;
import dev.praetor.bench.load.OpenLoop;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.report.Outcome;
import dev.praetor.bench.subject.MachineTime;
import dev.praetor.bench.subject.ProcessMetrics;
import dev.praetor.bench.subject.Servers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A mixed load at a fixed rate on three durable servers with ACLs, RPC TLS and gossip encryption. GC pauses, elections
 * and failed requests count from the start of the fill; CPU and latency count after the warm-up.
 */
public enum Production {
    SMALL("production/small", 500, 0.8),
    LARGE("production/large", 5000, 0.5),
    /**
     * Requests go through three client agents, and half of the health queries are SRV queries. The default rate is
     * lower, because six agents would otherwise saturate a small machine, and latency would measure only its queue.
     */
    CLIENTS("production-clients", 500, 0.8);

    static final int WATCHERS = 200;

    /** All connections come from one address. */
    static final String CONNECTION_LIMIT = "limits { http_max_conns_per_client = 1000 }";

    private static final int SERVERS = 3;
    private static final int CLIENT_AGENTS = 3;
    private static final int DEFAULT_RATE = 600;
    private static final int DEFAULT_CLIENTS_RATE = 200;
    private static final int DISCOVERY_PERCENT = 30;
    private static final int MAX_IN_FLIGHT = 256;
    private static final int FILL_CLIENTS = 8;
    private static final int MAX_FILL_FAILURES = 100;
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Pattern TERM = Pattern.compile("\"term\": ?\"(\\d+)\"");

    private final String label;
    private final int nodes;
    private final double memoryBudget;

    /**
     * The length and size of a run.
     *
     * @param scale the factor for the amount of data
     * @param rate requests per second, or empty for the scenario's default
     */
    public record Settings(Duration warmUp, Duration time, double scale, OptionalInt rate) {}

    Production(String label, int nodes, double memoryBudget) {
        this.label = label;
        this.nodes = nodes;
        this.memoryBudget = memoryBudget;
    }

    /** Returns the name used on the command line. */
    public String label() {
        return label;
    }

    /** Runs the scenario on a new cluster. If the run aborts, the outcome has the results so far. */
    public Outcome measure(String executable, Settings settings) throws InterruptedException {
        ProductionData data = new ProductionData(Math.max(3, (int) (nodes * settings.scale())));
        List<Measurement> results = new ArrayList<>();
        try (Servers cluster = Servers.start(executable, clusterSettings());
                MetricsPoller metrics = new MetricsPoller(this == CLIENTS ? List.of() : cluster.servers());
                LoadBalancer filler = new LoadBalancer(cluster.servers());
                LoadBalancer balancer = new LoadBalancer(this == CLIENTS ? cluster.clients() : cluster.servers())) {
            long firstTerm = term(cluster);
            ProductionData.createToken(cluster.address());
            results.add(result("fill", "s", fill(data, filler), this == LARGE ? 0.5 : Double.NaN));
            System.err.println("  filled, with " + (term(cluster) - firstTerm) + " elections");
            startWatches(data, balancer);
            results.addAll(applyLoad(data, settings, cluster, balancer));
            results.add(result(
                    "resident memory per server", "MB", megabytesEach(cluster, cluster.servers()), memoryBudget));
            if (this == CLIENTS) {
                results.addAll(clientMemory(cluster));
            } else {
                results.add(result("longest GC pause", "ms", metrics.finish(), Double.NaN));
            }
            long elections = term(cluster) - firstTerm;
            long failures = filler.failures() + balancer.failures();
            results.add(result("elections", "", (double) elections, Double.NaN));
            results.add(result("failed requests", "", (double) failures, Double.NaN));
            return new Outcome(results, true);
        } catch (IOException failure) {
            System.err.println(label + " aborted: " + failure);
            return new Outcome(results, false);
        }
    }

    private int rate(Settings settings) {
        return settings.rate().orElse(this == CLIENTS ? DEFAULT_CLIENTS_RATE : DEFAULT_RATE);
    }

    private Servers.Settings clusterSettings() {
        List<String> hcl = List.of(CONNECTION_LIMIT, MetricsPoller.CONFIGURATION);
        return new Servers.Settings(SERVERS, this == CLIENTS ? CLIENT_AGENTS : 0, true, true, hcl);
    }

    /** Writes the data, retrying failed transactions, and returns the time in seconds. */
    static double fill(ProductionData data, LoadBalancer balancer) throws IOException {
        long started = System.nanoTime();
        try (ExecutorService threads = Executors.newFixedThreadPool(FILL_CLIENTS)) {
            IntStream.range(0, data.transactions())
                    .forEach(number -> threads.execute(() -> {
                        while (balancer.failures() < MAX_FILL_FAILURES
                                && balancer.call(data.transaction(number)).isEmpty()) {
                            LockSupport.parkNanos(RETRY_NANOS);
                        }
                    }));
        }
        if (balancer.failures() >= MAX_FILL_FAILURES) {
            throw new IOException(balancer.failures() + " transactions failed during the fill");
        }
        return (System.nanoTime() - started) / 1e9;
    }

    /** Starts the blocking queries, which repeat until the load balancer is closed. */
    static void startWatches(ProductionData data, LoadBalancer balancer) {
        IntStream.range(0, WATCHERS)
                .forEach(watcher -> Thread.ofPlatform().daemon().start(() -> watch(data, balancer, watcher, 0)));
    }

    static void watch(ProductionData data, LoadBalancer balancer, int watcher, long firstIndex) {
        long index = firstIndex;
        while (!balancer.isClosed()) {
            Optional<SimpleClient.Result> response = balancer.call(data.blockingQuery(watcher, index));
            if (response.isPresent()) {
                index = response.get().index();
            } else {
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }
    }

    private List<Measurement> applyLoad(ProductionData data, Settings settings, Servers cluster, LoadBalancer balancer)
            throws IOException, InterruptedException {
        List<Measurement> results = new ArrayList<>();
        Duration warmUp = settings.warmUp();
        int inFlight = Math.min(MAX_IN_FLIGHT, rate(settings));
        int dnsPort = cluster.dnsAddress().getPort();
        try (OpenLoop load =
                new OpenLoop(rate(settings), inFlight, warmUp, number -> send(data, balancer, dnsPort, number))) {
            load.sleepUntil(warmUp);
            CpuSample before = CpuSample.of(cluster);
            load.sleepUntil(warmUp.plus(settings.time()));
            Latencies latencies = load.finish();
            results.addAll(cpu(before, CpuSample.of(cluster), latencies.count()));
            results.add(result("p50", "ms", latencies.percentileNanos(0.5) / 1e6, Double.NaN));
            results.add(result("p99", "ms", latencies.percentileNanos(0.99) / 1e6, this == CLIENTS ? 0.7 : 0.5));
            results.add(result("p99.9", "ms", latencies.percentileNanos(0.999) / 1e6, this == CLIENTS ? 1 : 0.5));
        }
        return results;
    }

    /** Sends a request that depends only on its number, so that every subject gets the same sequence. */
    void send(ProductionData data, LoadBalancer balancer, int dnsPort, long number) {
        RandomGenerator random = new SplittableRandom(number);
        if (random.nextInt(100) >= DISCOVERY_PERCENT) {
            balancer.call(data.readOrWrite(random));
        } else if (this == CLIENTS && random.nextBoolean()) {
            balancer.resolve(dnsPort, data.dnsQuery(random));
        } else {
            balancer.call(data.healthQuery(random));
        }
    }

    /** The CPU time used so far, in microseconds. */
    private record CpuSample(long servers, long clients, long generator, MachineTime machine) {

        static CpuSample of(Servers cluster) throws IOException {
            return new CpuSample(
                    cluster.process(cluster.servers()).cpuMicros(),
                    cluster.process(cluster.clients()).cpuMicros(),
                    ProcessMetrics.self().cpuMicros(),
                    MachineTime.now());
        }
    }

    private List<Measurement> cpu(CpuSample before, CpuSample after, double requests) {
        double servers = (after.servers() - before.servers()) / requests;
        double clients = (after.clients() - before.clients()) / requests;
        double generator = (after.generator() - before.generator()) / requests;
        List<Measurement> results = new ArrayList<>();
        results.add(result("CPU per request", "us", servers + clients, this == CLIENTS ? 0.5 : 0.4));
        if (this == CLIENTS) {
            results.add(result("client agents' CPU per request", "us", clients, 0.5));
        }
        results.add(result("generator CPU per request", "us", generator, Double.NaN));
        results.add(result("machine idle", "%", after.machine().idlePercentSince(before.machine()), Double.NaN));
        return results;
    }

    private List<Measurement> clientMemory(Servers cluster) throws IOException {
        double anonymous = cluster.process(cluster.clients()).anonymousBytes() / 1e6 / CLIENT_AGENTS;
        return List.of(
                result("resident memory per client agent", "MB", megabytesEach(cluster, cluster.clients()), 1.2),
                result("the same without mapped files", "MB", anonymous, Double.NaN));
    }

    private static double megabytesEach(Servers cluster, List<InetSocketAddress> agents) throws IOException {
        return cluster.process(agents).residentBytes() / 1e6 / agents.size();
    }

    private static long term(Servers cluster) throws IOException {
        long term = 0;
        for (InetSocketAddress server : cluster.servers()) {
            try (SimpleClient client = new SimpleClient(server, Duration.ofMinutes(1))) {
                term = Math.max(
                        term,
                        term(client.mustCall(Requests.get("/v1/agent/self")).body()));
            }
        }
        return term;
    }

    /** Returns the Raft term in a server's response to {@code agent/self}. */
    static long term(String self) throws IOException {
        Matcher term = TERM.matcher(self);
        if (!term.find()) {
            throw new IOException("no Raft term in agent/self");
        }
        return Long.parseLong(term.group(1));
    }

    private Measurement result(String name, String unit, double value, double budget) {
        return new Measurement(label + ": " + name, unit, value, budget);
    }
}
