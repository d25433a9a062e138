package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.report.Outcome;
import dev.praetor.bench.subject.AgentProcess;
import dev.praetor.bench.subject.ClientAgent;
import dev.praetor.bench.subject.SentBytes;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Twenty blocking queries on one client agent follow a large service while one of its checks flaps. The bytes that the
 * service's server sends for a change should not depend on the number of instances.
 *
 * @param remote whether the service is in another datacenter than the client agent
 */
public record LargeService(boolean remote, int instances) {

    public static final List<LargeService> ALL = List.of(
            new LargeService(false, 1000),
            new LargeService(false, 10_000),
            new LargeService(true, 1000),
            new LargeService(true, 10_000));

    private static final String SERVICE = "large";
    private static final int WATCHERS = 20;
    private static final int CHANGES = 5;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    public String name() {
        return "large-service/" + (remote ? "remote-" : "local-") + instances;
    }

    /** The run fails if a watcher gets an error or misses a change. */
    public Outcome measure(String executable) throws IOException, InterruptedException {
        try (AgentProcess server = AgentProcess.start(executable, false);
                ClientAgent agent = ClientAgent.start(executable, server.address())) {
            Target owner = remote ? server.joinedDatacenter().orElseThrow() : server;
            if (remote) {
                OtherDatacenter.awaitWritable(server);
            }
            Bulk.send(owner, instances, instance -> CatalogData.registration(SERVICE, instance, "passing"));
            // The first change also transfers the whole service.
            int failures = change(owner, agent, "warning");
            int port = owner.serverAddress().orElseThrow().getPort();
            long cpuBefore = agent.process().cpuMicros();
            SentBytes previous = SentBytes.fromPort(port);
            double bytes = 0;
            for (int number = 0; number < CHANGES; number++) {
                failures += change(owner, agent, number % 2 == 0 ? "critical" : "passing");
                SentBytes current = SentBytes.fromPort(port);
                bytes += current.since(previous);
                previous = current;
            }
            double cpuMillis = (agent.process().cpuMicros() - cpuBefore) / 1e3;
            return new Outcome(
                    List.of(
                            new Measurement(name() + ": sent by the server per change", "bytes", bytes / CHANGES),
                            new Measurement(name() + ": client agent's CPU per change", "ms", cpuMillis / CHANGES),
                            new Measurement(
                                    name() + ": client agent's memory",
                                    "MB",
                                    agent.process().residentBytes() / 1e6),
                            new Measurement(name() + ": failed requests", "", failures)),
                    failures == 0);
        }
    }

    /** Changes the check, waits for all watchers, and returns the number of those that failed. */
    private int change(Target owner, ClientAgent agent, String status) throws IOException {
        AtomicInteger failures = new AtomicInteger();
        try (SimpleClient writer = SimpleClient.discarding(owner.address(), TIMEOUT);
                ExecutorService watchers = Executors.newVirtualThreadPerTaskExecutor()) {
            long index = writer.mustCall(Requests.get("/v1/health/service/" + SERVICE))
                    .index();
            for (int watcher = 0; watcher < WATCHERS; watcher++) {
                watchers.execute(() -> {
                    try {
                        awaitChange(agent.address(), index);
                    } catch (IOException failure) {
                        System.err.println(name() + ": a watcher failed: " + failure.getMessage());
                        failures.incrementAndGet();
                    }
                });
            }
            writer.mustCall(CatalogData.registration(SERVICE, 0, status));
        }
        return failures.get();
    }

    private void awaitChange(InetSocketAddress agent, long index) throws IOException {
        String path = "/v1/health/service/" + SERVICE + "?wait=1m&index=" + index + (remote ? "&dc=dc2" : "");
        try (SimpleClient client = SimpleClient.discarding(agent, TIMEOUT)) {
            if (client.mustCall(Requests.get(path)).index() <= index) {
                throw new IOException("it returned without the change after index " + index);
            }
        }
    }
}
