package dev.praetor.bench.scenario;

import dev.praetor.bench.load.LoadBalancer;
import dev.praetor.bench.load.OpenLoop;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.subject.ProcessMetrics;
import dev.praetor.bench.subject.Servers;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** A client agent that gets its own copy of the production load. Closing it kills the agent. Not thread-safe. */
final class LoadedClient implements Closeable {

    private static final int MAX_IN_FLIGHT = 64;

    private final Servers cluster;
    private final ProductionData data;
    private final List<String> command;
    private final InetSocketAddress address;
    private final LoadBalancer requests;
    private final LoadBalancer watches;
    private final CompletableFuture<Double> resumed = new CompletableFuture<>();

    /** @param program the executable, after any command that wraps it */
    LoadedClient(Servers cluster, ProductionData data, List<String> program) throws IOException, InterruptedException {
        this.cluster = cluster;
        this.data = data;
        command = program;
        address = cluster.addClient(command);
        requests = new LoadBalancer(List.of(address));
        watches = new LoadBalancer(List.of(address));
    }

    void startWatches() {
        long started = System.nanoTime();
        AtomicInteger loading = new AtomicInteger(Production.WATCHERS);
        IntStream.range(0, Production.WATCHERS)
                .forEach(watcher -> Thread.ofPlatform().daemon().start(() -> {
                    watches.call(data.blockingQuery(watcher, 0));
                    // Only a query with an index makes the agent follow the service. This one returns once it does.
                    long index = watches.call(data.blockingQuery(watcher, 1))
                            .map(SimpleClient.Result::index)
                            .orElse(0L);
                    if (loading.decrementAndGet() == 0) {
                        resumed.complete((System.nanoTime() - started) / 1e9);
                    }
                    Production.watch(data, watches, watcher, index);
                }));
    }

    /** Waits until the agent follows every watched service, and returns the seconds since {@link #startWatches}. */
    double awaitWatches() {
        return resumed.join();
    }

    /** @param seed selects the requests, so that one agent's writes do not repeat another's */
    OpenLoop startLoad(int rate, int seed) {
        return new OpenLoop(
                rate,
                MAX_IN_FLIGHT,
                Duration.ZERO,
                number -> Production.SMALL.send(data, requests, 0, ((long) seed << 32) + number));
    }

    /** Restarts the agent, and returns the seconds from its exit until every watcher has a response again. */
    double restart() throws IOException, InterruptedException {
        watches.finish();
        cluster.stopForRestart(address);
        long exited = System.nanoTime();
        cluster.startAgain(address, command);
        requests.reconnect(address);
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            IntStream.range(0, Production.WATCHERS)
                    .forEach(watcher -> threads.execute(() -> requests.call(data.blockingQuery(watcher, 1))));
        }
        return (System.nanoTime() - exited) / 1e9;
    }

    ProcessMetrics process() {
        return cluster.process(List.of(address));
    }

    long failures() {
        return requests.failures() + watches.failures();
    }

    @Override
    public void close() throws IOException {
        requests.close();
        watches.close();
        cluster.kill(address);
    }
}
