package dev.praetor.bench.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** Sends a batch of requests, each once, over 16 connections. */
public final class Bulk {

    private static final int CLIENTS = 16;
    private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(30);

    private Bulk() {}

    /**
     * Returns once every request has a response.
     *
     * @param request builds a request from its zero-based number
     * @throws RequestRejectedException if a request fails; the remaining requests are not sent
     */
    public static void send(InetSocketAddress agent, int count, IntFunction<byte[]> request) throws IOException {
        int[] sent = new int[1];
        int[] completed = new int[1];
        int[] rejection = new int[1];
        try (LoadClient load = new LoadClient(new Latencies())) {
            load.open(agent, Math.min(CLIENTS, count), 100);
            for (int client = 0; client < load.connections(); client++) {
                load.send(client, request.apply(sent[0]++));
            }
            load.run(
                    System.nanoTime() + TIMEOUT_NANOS,
                    (client, status, index) -> {
                        completed[0]++;
                        if (status != 200) {
                            rejection[0] = status;
                        }
                        return rejection[0] == 0 && sent[0] < count ? request.apply(sent[0]++) : null;
                    },
                    () -> rejection[0] != 0 || completed[0] == count);
        }
        if (rejection[0] != 0) {
            throw new RequestRejectedException(rejection[0], "after " + completed[0] + " of " + count + " requests");
        }
        if (completed[0] < count) {
            throw new IOException(completed[0] + " of " + count + " requests completed within 30 minutes");
        }
    }
}
