package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.time.Duration;

/** Repeatedly changes the port of one service on an agent that has many others. Not thread-safe. */
final class Registrations implements Costly.Subject {

    private static final int MIN_TRIALS = 5;
    private static final Trials SETTLING = new Trials(MIN_TRIALS, Duration.ofSeconds(2));

    private int others;

    @Override
    public Cost measure(Target target, int services, Duration time) throws IOException {
        try (SimpleClient client = new SimpleClient(target.address())) {
            for (; others < services; others++) {
                client.mustCall(registration("bench-other-" + others, 8080));
            }
            for (; others > services; others--) {
                client.mustCall(Requests.put("/v1/agent/service/deregister/bench-other-" + (others - 1), ""));
            }
        }
        // Let anti-entropy finish syncing the other services, so that it is not measured.
        SETTLING.measure(target, Registrations::change);
        return new Trials(MIN_TRIALS, time).measure(target, Registrations::change);
    }

    private static byte[] change(int number) {
        return registration("bench-changing", 1024 + number % 60_000);
    }

    private static byte[] registration(String name, int port) {
        return Requests.put(
                "/v1/agent/service/register",
                "{\"Name\": \"" + name + "\", \"Port\": " + port + ", \"Tags\": [\"v1\"]}");
    }
}
