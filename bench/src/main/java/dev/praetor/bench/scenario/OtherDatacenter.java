package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Sends a scenario's requests for {@code dc2} to a server in {@code dc1}, which forwards them. CPU time covers both
 * servers.
 */
record OtherDatacenter(Scenario scenario) implements Scenario {

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

    @Override
    public String name() {
        return scenario.name();
    }

    @Override
    public List<Measurement> run(Target target) throws IOException {
        if (target.joinedDatacenter().isEmpty()) {
            return List.of();
        }
        awaitWritable(target);
        return scenario.run(target);
    }

    /** Waits until writes forwarded to the other datacenter succeed. */
    static void awaitWritable(Target target) throws IOException {
        long started = System.nanoTime();
        try (SimpleClient client = new SimpleClient(target.address())) {
            while (client.call(Requests.put("/v1/kv/bench/probe?dc=dc2", "x")).status() != 200) {
                if (System.nanoTime() - started > TIMEOUT_NANOS) {
                    throw new IOException("the other datacenter did not accept a write within a minute");
                }
                Pause.ofMillis(50);
            }
        }
    }
}
