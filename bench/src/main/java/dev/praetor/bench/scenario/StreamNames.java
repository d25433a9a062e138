package dev.praetor.bench.scenario;

import dev.praetor.bench.load.StreamClient;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;

/** Opens gRPC subscriptions to services with long, unique names, 100 streams per connection. */
final class StreamNames {

    private static final int STREAMS = 100;
    private static final int CONNECTIONS = 50;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long POLL_NANOS = 100_000;

    private StreamNames() {}

    /** Measures the cost per connection. A stream that the server ends instead of serving counts as status 400. */
    static Cost measure(Target target, int characters, Duration time) throws IOException {
        InetSocketAddress server = target.serverAddress().orElse(null);
        if (server == null) {
            return new Cost(Double.NaN, Double.NaN, Double.NaN, 200);
        }
        LongStream.Builder times = LongStream.builder();
        boolean served = true;
        ResourceUsage usage = ResourceUsage.of(target);
        for (int number = 0; number < CONNECTIONS; number++) {
            long start = System.nanoTime();
            served &= subscribe(server, String.valueOf(start) + "s".repeat(characters), start);
            times.add(System.nanoTime() - start);
        }
        long median = times.build().sorted().toArray()[CONNECTIONS / 2];
        return new Cost(median, usage.cpuMicros() / CONNECTIONS, usage.grownBytes(), served ? 200 : 400);
    }

    private static boolean subscribe(InetSocketAddress server, String service, long start) throws IOException {
        LongAdder events = new LongAdder();
        try (StreamClient client = new StreamClient(server, service, STREAMS, events)) {
            // A service without instances sends only the end-of-snapshot event.
            while (events.sum() < STREAMS && client.failure() == null) {
                if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                    throw new IOException("the subscriptions were neither served nor rejected within " + TIMEOUT);
                }
                LockSupport.parkNanos(POLL_NANOS);
            }
            return client.failure() == null;
        }
    }
}
