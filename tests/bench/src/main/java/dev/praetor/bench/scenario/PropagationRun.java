package dev.praetor.bench.scenario;

import dev.praetor.bench.load.BlockingWatcher;
import dev.praetor.bench.load.Latencies;
import dev.praetor.bench.load.Pause;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.subject.DefaultCluster;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** One part of {@link Propagation} on one executable: its results, and everything that it must close. Those two are thread-safe. */
final class PropagationRun implements Closeable {

    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final int CLIENTS = 3;
    private static final Duration WARM_UP = Duration.ofSeconds(5);

    /** How many changes are measured, and the shortest pause before each. */
    record Pace(int changes, Duration quiet) {
        static final Pace USUAL = new Pace(60, Duration.ofMillis(200));

        /** For ways that pass on one change per second. */
        static final Pace SLOW = new Pace(21, Duration.ofSeconds(1));
    }

    /** An action for the change with a number. Numbers start at 1. */
    interface Step {
        void run(int change) throws IOException;
    }

    interface Round {
        void measure(int number, SimpleClient leader) throws IOException;
    }

    interface Condition {
        boolean holds() throws IOException;
    }

    final String executable;
    final Production.Settings settings;
    private final Map<String, Measurement> results = new LinkedHashMap<>();
    private final Deque<Closeable> resources = new ArrayDeque<>();
    private final Map<String, Latencies> samples = new HashMap<>();
    private int rounds = 1;

    PropagationRun(String executable, Production.Settings settings) {
        this.executable = executable;
        this.settings = settings;
    }

    /** Closes a resource when the run ends, before those that were added earlier. */
    synchronized <T extends Closeable> T own(T resource) {
        resources.push(resource);
        return resource;
    }

    /** Starts three servers and three client agents with the default timings. */
    DefaultCluster startCluster(String... hcl) throws IOException, InterruptedException {
        DefaultCluster cluster = own(new DefaultCluster(executable, CLIENTS, List.of(hcl)));
        cluster.startPlain();
        return cluster;
    }

    /**
     * Takes a third of the samples under each leader. A delay depends on whether a client agent uses the leader or a
     * follower, and its choice of a server would otherwise decide the result.
     */
    void underEachLeader(DefaultCluster cluster, Round round) throws IOException, InterruptedException {
        rounds = DefaultCluster.SERVERS;
        int kept = resources.size();
        for (int number = 0; number < rounds; number++) {
            if (number > 0) {
                cluster.makeFollower(cluster.leader());
            }
            round.measure(number, connect(cluster.http(cluster.leader())));
            closeAllBut(kept);
        }
    }

    SimpleClient connect(InetSocketAddress address) throws IOException {
        return own(new SimpleClient(address, TIMEOUT));
    }

    /** Applies {@code -scale} to a number of samples. */
    int scaled(int samples) {
        return Math.max(2, (int) (samples * settings.scale()));
    }

    /** Returns a text that identifies a change, and is no part of another change's. */
    static String mark(int change) {
        return "from" + change + "to";
    }

    /** Like {@link #mark}, as an IP address. Nothing connects to it. */
    static String address(int change) {
        return "127." + (100 + change / 10_000) + "." + (100 + change / 100 % 100) + "." + (100 + change % 100);
    }

    void measure(String label, double budget, Pace pace, Step write, List<Step> watchers) throws IOException {
        measure(label, budget, pace, _ -> {}, write, watchers);
    }

    /**
     * Measures lone changes, from the start of the write until the last watcher has seen it. A random pause comes before
     * each, so that the changes do not fall in step with a timer.
     *
     * @param prepare runs before the pause
     * @param watchers each returns once its watcher has the change
     */
    void measure(String label, double budget, Pace pace, Step prepare, Step write, List<Step> watchers)
            throws IOException {
        System.err.println("    " + label);
        Latencies delays = samples.computeIfAbsent(label, _ -> new Latencies());
        double warmUpShare = delays.count() == 0 ? Math.min(1, settings.scale()) : 0;
        long warm = System.nanoTime() + (long) (WARM_UP.toNanos() * warmUpShare);
        int wanted = delays.count() + Math.ceilDiv(scaled(pace.changes()), rounds);
        for (int change = 1; delays.count() < wanted; change++) {
            boolean measured = change > 1 && System.nanoTime() - warm > 0;
            prepare.run(change);
            if (measured) {
                Pause.ofMillis(
                        pace.quiet().toMillis() + ThreadLocalRandom.current().nextLong(300));
            }
            long started = System.nanoTime();
            write.run(change);
            for (Step watcher : watchers) {
                watcher.run(change);
            }
            if (measured) {
                delays.add(System.nanoTime() - started);
            }
        }
        add(label, delays, budget);
    }

    void add(String label, Latencies delays, double budget) {
        add(label + ", median", "ms", delays.percentileNanos(0.5) / 1e6, budget);
        add(label + ", p95", "ms", delays.percentileNanos(0.95) / 1e6, budget);
    }

    synchronized void add(String label, String unit, double value, double budget) {
        results.put(label, new Measurement("propagation: " + label, unit, value, budget));
    }

    synchronized List<Measurement> results() {
        return List.copyOf(results.values());
    }

    /** Starts a loop of blocking queries, and returns the step that waits for a change's {@link #mark}. */
    Step watch(InetSocketAddress agent, String path) throws IOException {
        BlockingWatcher watcher = own(new BlockingWatcher(agent, path, "", TIMEOUT));
        return change -> watcher.await(result -> result.body().contains(mark(change)));
    }

    /**
     * Polls until a condition holds, and returns the nanoseconds that this took. The pauses grow with that time, which
     * keeps the load low and the error below 5% or a millisecond.
     */
    static long poll(String what, Condition condition) throws IOException {
        long started = System.nanoTime();
        while (!condition.holds()) {
            long elapsed = System.nanoTime() - started;
            if (elapsed > TIMEOUT.toNanos()) {
                throw new IOException("timed out waiting for " + what);
            }
            Pause.ofMillis(Math.max(1, TimeUnit.NANOSECONDS.toMillis(elapsed) / 20));
        }
        return System.nanoTime() - started;
    }

    /** Runs a step for each number below {@code count}, all at once. The first failure interrupts the others. */
    static void inParallel(int count, Step step) throws IOException, InterruptedException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            CompletionService<Integer> finished = new ExecutorCompletionService<>(threads);
            for (int number : IntStream.range(0, count).toArray()) {
                var _ = finished.submit(() -> {
                    step.run(number);
                    return number;
                });
            }
            try {
                for (int left = count; left > 0; left--) {
                    finished.take().get();
                }
            } catch (ExecutionException failure) {
                throw new IOException(failure.getCause());
            } finally {
                threads.shutdownNow();
            }
        }
    }

    @Override
    public void close() {
        closeAllBut(0);
    }

    /** Continues after a failure, so that no agent is left running. */
    private synchronized void closeAllBut(int oldest) {
        while (resources.size() > oldest) {
            try {
                resources.pop().close();
            } catch (IOException failure) {
                System.err.println("cannot clean up: " + failure);
            }
        }
    }
}
