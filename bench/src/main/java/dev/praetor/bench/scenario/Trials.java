package dev.praetor.bench.scenario;

import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.function.IntFunction;
import java.util.stream.LongStream;

/**
 * Sends requests sequentially and reports the median latency.
 *
 * @param minRequests the minimum number of requests
 * @param time the minimum duration
 */
record Trials(int minRequests, Duration time) {

    /**
     * Sends the requests.
     *
     * @param request builds a request from its zero-based number
     * @throws IOException if a connection fails; an error status is not a failure
     */
    Cost measure(Target target, IntFunction<byte[]> request) throws IOException {
        LongStream.Builder times = LongStream.builder();
        int done = 0;
        int status = 0;
        ResourceUsage usage = ResourceUsage.of(target);
        long end = System.nanoTime() + time.toNanos();
        while (done < minRequests || System.nanoTime() < end) {
            // The server may close the connection after rejecting a request.
            try (SimpleClient client = new SimpleClient(target.address())) {
                do {
                    byte[] bytes = request.apply(done++);
                    long sent = System.nanoTime();
                    status = client.call(bytes).status();
                    times.add(System.nanoTime() - sent);
                } while (Cost.responded(status) && (done < minRequests || System.nanoTime() < end));
            }
        }
        double micros = usage.cpuMicros() / done;
        double bytes = usage.grownBytes();
        long[] sorted = times.build().sorted().toArray();
        return new Cost(sorted[sorted.length / 2], micros, bytes, status);
    }
}
