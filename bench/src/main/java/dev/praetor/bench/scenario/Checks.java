package dev.praetor.bench.scenario;

import dev.praetor.bench.load.CheckedServices;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.subject.ProcessMetrics;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs services with 10 s HTTP checks on one agent. Measures the cost of a check, and how long {@code ?passing} still
 * returns a hung instance: at most the interval plus the timeout plus the propagation delay.
 *
 * @param services the number of services, each with one check
 * @param time the measurement time; it should span several intervals because one check is cheap
 */
record Checks(String name, int services, Duration time) implements Scenario {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int VICTIM = 7;
    private static final double CPU_BUDGET = 0.7;

    @Override
    public List<Measurement> run(Target target) throws IOException {
        try (SimpleClient client = new SimpleClient(target.address());
                CheckedServices checked = new CheckedServices()) {
            for (int service = 0; service < services; service++) {
                client.mustCall(registration(service, checked.url(service)));
            }
            // Wait for four rounds of checks. At first every check changes the catalog and the JIT compiler is busiest.
            awaitChecks(checked, 4L * services);
            List<Measurement> results = new ArrayList<>(cost(target, checked));
            results.add(new Measurement(
                    name + ": time to drop a hung instance from ?passing", "s", secondsUntilGone(client, checked)));
            return results;
        }
    }

    /** Returns the request that registers a service with an HTTP check every 10 s. */
    static byte[] registration(int service, String url) {
        return Requests.put("/v1/agent/service/register", """
            {"Name": "bench-checked-%1$d", "Port": 8080,
             "Check": {"HTTP": "%2$s", "Interval": "10s", "Timeout": "2s"}}\
            """.formatted(service, url));
    }

    private void awaitChecks(CheckedServices checked, long expected) throws IOException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (checked.checkCount() < expected) {
            if (System.nanoTime() > deadline) {
                throw new IOException(
                        name + ": " + checked.checkCount() + " of " + expected + " checks ran within " + TIMEOUT);
            }
            pause(Duration.ofMillis(100));
        }
    }

    private List<Measurement> cost(Target target, CheckedServices checked) throws IOException {
        Optional<ProcessMetrics> process = target.process();
        long cpuBefore = process.isPresent() ? process.get().cpuMicros() : 0;
        long checksBefore = checked.checkCount();
        long started = System.nanoTime();
        pause(time);
        double seconds = (System.nanoTime() - started) / 1e9;
        double cpu = process.isPresent() ? process.get().cpuMicros() - cpuBefore : Double.NaN;
        return List.of(
                new Measurement(name + ": CPU", "ms/s", cpu / 1e3 / seconds),
                new Measurement(
                        name + ": CPU per check", "us", cpu / (checked.checkCount() - checksBefore), CPU_BUDGET));
    }

    private double secondsUntilGone(SimpleClient client, CheckedServices checked) throws IOException {
        String path = "/v1/health/service/bench-checked-" + VICTIM + "?passing";
        SimpleClient.Result found = client.mustCall(Requests.get(path));
        checked.kill(VICTIM);
        long killed = System.nanoTime();
        while (found.body().contains("bench-checked-" + VICTIM)) {
            if (System.nanoTime() - killed > TIMEOUT.toNanos()) {
                throw new IOException(name + ": the hung instance still passes after " + TIMEOUT);
            }
            found = client.mustCall(Requests.get(path + "&wait=60s&index=" + found.index()));
        }
        return (System.nanoTime() - killed) / 1e9;
    }

    private static void pause(Duration time) throws IOException {
        try {
            Thread.sleep(time);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupted);
        }
    }
}
