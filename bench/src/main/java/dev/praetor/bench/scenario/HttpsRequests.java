package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Https;
import dev.praetor.bench.load.HttpsLoad;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.util.List;

/**
 * A closed-loop HTTPS load. It requests the leader's address, so nearly all of the agent's work is connection handling
 * and encryption.
 *
 * @param keepAlive whether clients reuse connections; otherwise each request opens a new one without session
 *     resumption, like a new {@code curl} process
 * @param budget the {@link Measurement#budget()} for CPU time per request
 */
public record HttpsRequests(
        String name, Https.Access access, boolean keepAlive, int clients, Load loadSettings, double budget)
        implements Scenario {

    @Override
    public boolean needsRehearsal() {
        return !keepAlive;
    }

    @Override
    public List<Measurement> run(Target target) throws IOException {
        try (HttpsLoad load = new HttpsLoad(target.https().orElseThrow(), keepAlive, clients)) {
            load.await(loadSettings.warmUp());
            ResourceUsage usage = ResourceUsage.of(target);
            long before = load.responses();
            long started = System.nanoTime();
            load.await(loadSettings.time());
            long responses = load.responses() - before;
            double seconds = (System.nanoTime() - started) / 1e9;
            return List.of(
                    new Measurement(name + ": CPU per request", "us", usage.cpuMicros() / responses, budget),
                    new Measurement(name + ": rate", "1/s", responses / seconds));
        }
    }
}
