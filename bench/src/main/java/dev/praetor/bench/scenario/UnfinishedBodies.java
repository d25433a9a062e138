package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Latencies;
import dev.praetor.bench.load.LoadClient;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;

/** Holds many writes open with their last byte missing. Measures the server's memory and another client's latency. */
final class UnfinishedBodies {

    private static final int WRITES = 25;
    private static final int MIN_TRIALS = 5;
    private static final Duration SEND_TIME = Duration.ofSeconds(1);

    private UnfinishedBodies() {}

    static Cost measure(Target target, int bodyBytes, Duration time) throws IOException {
        byte[] complete = Requests.put("/v1/kv/bench/unfinished", new byte[bodyBytes]);
        byte[] unfinished = Arrays.copyOf(complete, complete.length - 1);
        byte[] leader = Requests.get("/v1/status/leader");
        ResourceUsage usage = ResourceUsage.of(target);
        int[] rejection = new int[1];
        try (LoadClient load = new LoadClient(new Latencies())) {
            load.open(target.address(), WRITES, WRITES);
            for (int write = 0; write < WRITES; write++) {
                load.send(write, unfinished);
            }
            // There is no way to see that the server has read the bodies, so give it time.
            load.run(
                    System.nanoTime() + SEND_TIME.toNanos(),
                    (connection, status, index) -> {
                        rejection[0] = status;
                        return null;
                    },
                    () -> rejection[0] != 0);
            Cost other = new Trials(MIN_TRIALS, time).measure(target, number -> leader);
            return new Cost(
                    other.nanos(),
                    other.cpuMicros(),
                    usage.grownBytes(),
                    rejection[0] == 0 ? other.status() : rejection[0]);
        }
    }
}
