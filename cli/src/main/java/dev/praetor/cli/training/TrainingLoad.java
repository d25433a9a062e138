package dev.praetor.cli.training;

import dev.praetor.cli.client.AgentResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Generates load from concurrent clients. Each client keeps its connection open and sends a request as soon as the
 * previous one completes. Confined to the thread that starts the clients.
 */
final class TrainingLoad {

    private static final int CLIENTS = 64;
    private static final int KEYS = 1000;
    private static final List<String> READS =
            List.of("kv/training/load/1", "kv/training/load/2?consistent", "health/service/consul?passing");

    /** Every nth request is a read. */
    private static final int READ_EVERY = 8;

    /** Every nth registration has a failing check. */
    private static final int FAIL_EVERY = 7;

    /** Enough instances for the response body to be written separately from the headers. */
    private static final int INSTANCES = 50;

    private final InetSocketAddress agent;
    private final long deadline;
    private final List<Thread> clients = new ArrayList<>();

    private TrainingLoad(InetSocketAddress agent, Duration time) {
        this.agent = agent;
        this.deadline = System.nanoTime() + time.toNanos();
    }

    /** Runs a write-heavy workload with occasional reads, and returns after the last response. */
    static void write(InetSocketAddress agent, Duration time) throws InterruptedException {
        TrainingLoad writers = new TrainingLoad(agent, time);
        for (int client = 0; client < CLIENTS; client++) {
            AtomicInteger number = new AtomicInteger(client);
            writers.start(previous -> request(number.getAndIncrement()));
        }
        writers.await();
    }

    /** Runs blocking queries on a service whose health keeps changing, and returns after the last response. */
    static void watch(InetSocketAddress agent, Duration time) throws InterruptedException {
        TrainingLoad watchers = new TrainingLoad(agent, time);
        for (int client = 0; client < CLIENTS; client++) {
            watchers.start(TrainingLoad::next);
        }
        AtomicInteger change = new AtomicInteger();
        watchers.start(previous -> change(change.getAndIncrement()));
        watchers.await();
    }

    private void await() throws InterruptedException {
        for (Thread client : clients) {
            client.join();
        }
    }

    /**
     * Starts a client.
     *
     * @param next builds a request from the previous response, which is empty for the first request
     */
    private void start(Function<AgentResponse, String> next) {
        clients.add(Thread.ofVirtual().start(() -> runClient(next)));
    }

    private void runClient(Function<AgentResponse, String> next) {
        try (Socket socket = new Socket()) {
            socket.connect(agent);
            socket.setTcpNoDelay(true);
            InputStream in = socket.getInputStream();
            OutputStream out = socket.getOutputStream();
            AgentResponse previous = new AgentResponse(0, Map.of(), new byte[0]);
            while (System.nanoTime() < deadline) {
                out.write(next.apply(previous).getBytes(StandardCharsets.US_ASCII));
                previous = AgentResponse.read(in, null);
            }
        } catch (IOException closed) {
            // If the agent closes a connection, training continues with one client fewer.
            System.err.println("training: " + closed.getMessage());
        }
    }

    private static String request(int number) {
        if (number % READ_EVERY == 0) {
            return get(READS.get(number / READ_EVERY % READS.size()));
        }
        String value = "value " + number;
        return put("kv/training/load/" + number % KEYS, value);
    }

    private static String next(AgentResponse previous) {
        return get("health/service/training?passing&wait=1s&index="
                + previous.headers().getOrDefault("x-consul-index", "0"));
    }

    /**
     * Alternates between updating the TTL check of the agent's own instance and registering an instance on another
     * node.
     */
    private static String change(int number) {
        int round = number / 2;
        if (number % 2 == 0) {
            return put("agent/check/" + (round % 2 == 0 ? "pass" : "fail") + "/service:training:1", "");
        }
        return put(
                "catalog/register", """
                    {"Node": "training-%d", "Address": "127.0.0.1",
                     "Service": {"Service": "training", "Port": 80, "Tags": ["tag"], "Meta": {"key": "value"}},
                     "Check": {"Name": "training", "ServiceID": "training", "Status": "%s"}}\
                    """.formatted(round % INSTANCES, round % FAIL_EVERY == 0 ? "critical" : "passing"));
    }

    private static String get(String path) {
        return "GET /v1/" + path + " HTTP/1.1\r\nHost: training\r\n\r\n";
    }

    private static String put(String path, String body) {
        return "PUT /v1/" + path + " HTTP/1.1\r\nHost: training\r\nContent-Length: " + body.length() + "\r\n\r\n"
                + body;
    }
}
