package dev.praetor.cli.training;

import dev.praetor.base.http.OpenResponse;
import dev.praetor.base.http.ResponseLimits;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.model.catalog.HealthCheck;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

/**
 * Generates the request mix of the {@code production} benchmark on a small data set. Each client keeps its connection
 * open and sends a request as soon as the previous one completes. Immutable.
 */
final class TrainingLoad {

    /** Few enough that most requests are not batched, as on a server that is not saturated. */
    private static final int CLIENTS = 8;

    private static final int WATCHERS = 12;
    private static final int NODES = 24;
    private static final int SERVICES = 6;
    private static final int KEYS_PER_NODE = 20;

    /** Also valid as Base64. */
    private static final String VALUE = "data".repeat(128);

    private final List<InetSocketAddress> agents;
    private final String headers;

    TrainingLoad(List<InetSocketAddress> agents, String token) {
        this.agents = agents;
        this.headers = " HTTP/1.1\r\nHost: training\r\nUser-Agent: training\r\nX-Consul-Token: " + token + "\r\n";
    }

    /** Writes the data set, runs the load, and returns after the last response. */
    void run(Duration time) throws InterruptedException {
        send(agents.getFirst(), NODES, Duration.ZERO, (node, _) -> transaction(node));
        List<Thread> clients = new ArrayList<>();
        for (int client = 0; client < CLIENTS + WATCHERS; client++) {
            InetSocketAddress agent = agents.get(client % agents.size());
            int service = client % SERVICES;
            Requests requests = client < CLIENTS
                    ? (_, _) -> request(ThreadLocalRandom.current())
                    : (_, index) -> get("health/service/service-" + service + "?stale&wait=300ms&index=" + index);
            int minimum = client < CLIENTS ? 25 : 3;
            clients.add(Thread.ofVirtual().start(() -> send(agent, minimum, time, requests)));
        }
        for (Thread client : clients) {
            client.join();
        }
    }

    private interface Requests {
        /** Builds a request from its sequence number and the index of the previous response. */
        String next(int number, String index);
    }

    /** Sends at least {@code minimum} requests, so that a slow machine loads the same classes as a fast one. */
    private static void send(InetSocketAddress agent, int minimum, Duration time, Requests requests) {
        long deadline = System.nanoTime() + time.toNanos();
        try (Socket socket = new Socket()) {
            socket.connect(agent);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(30_000);
            InputStream in = socket.getInputStream();
            OutputStream out = socket.getOutputStream();
            String index = "0";
            for (int number = 0; number < minimum || System.nanoTime() < deadline; number++) {
                out.write(requests.next(number, index).getBytes(StandardCharsets.US_ASCII));
                AgentResponse response = AgentResponse.read(OpenResponse.read(in, ResponseLimits.DEFAULT), null);
                if (response.status() != 200) {
                    System.err.println("training: status " + response.status() + ": " + response.text());
                    if (System.nanoTime() > deadline) {
                        return;
                    }
                }
                index = response.headers().getOrDefault("x-consul-index", "0");
            }
        } catch (IOException closed) {
            // If the agent closes a connection, training continues with one client fewer.
            System.err.println("training: " + closed.getMessage());
        }
    }

    private String request(RandomGenerator random) {
        int node = random.nextInt(NODES);
        int service = random.nextInt(SERVICES);
        String key = "kv/" + key(node, random.nextInt(KEYS_PER_NODE));
        int percentile = random.nextInt(100);
        if (percentile < 35) {
            return get(percentile < 3 ? key + "?consistent" : key);
        } else if (percentile < 40) {
            return get("kv/apps/" + node + "/?recurse");
        } else if (percentile < 65) {
            return get("health/service/service-" + service + (percentile < 43 ? "?passing" : "?passing&stale"));
        } else if (percentile < 90) {
            return put(key, random.nextLong() + VALUE);
        } else if (percentile < 99) {
            String check = check(node, service, random.nextBoolean() ? HealthCheck.PASSING : HealthCheck.CRITICAL);
            return put("catalog/register", """
                {"Node":"node-%d","SkipNodeUpdate":true,"Check":%s}\
                """.formatted(node, check));
        }
        return transaction(node);
    }

    /** Writes a node with a checked instance of every service, and a directory of keys. */
    private String transaction(int node) {
        StringJoiner operations = new StringJoiner(",", "[", "]");
        operations.add("""
            {"Node":{"Verb":"set","Node":{"Node":"node-%d","Address":"127.0.0.1","Meta":{"zone":"a"}}}}\
            """.formatted(node));
        for (int service = 0; service < SERVICES; service++) {
            operations.add("""
                {"Service":{"Verb":"set","Node":"node-%d","Service":
                  {"ID":"instance-%d","Service":"service-%d","Port":80,"Tags":["a","b"],"Meta":{"version":"1"}}}},
                {"Check":{"Verb":"set","Check":%s}}\
                """.formatted(node, service, service, check(node, service, HealthCheck.PASSING)));
        }
        for (int key = 0; key < KEYS_PER_NODE; key++) {
            operations.add("""
                {"KV":{"Verb":"set","Key":"%s","Value":"%s"}}\
                """.formatted(key(node, key), VALUE));
        }
        return put("txn", operations.toString());
    }

    private static String key(int directory, int number) {
        return "apps/" + directory + "/setting-" + number;
    }

    private static String check(int node, int service, String status) {
        return """
            {"Node":"node-%d","CheckID":"check-%d","Name":"http","ServiceID":"instance-%d","Status":"%s","Output":"%s"}\
            """.formatted(node, service, service, status, status);
    }

    private String get(String path) {
        return "GET /v1/" + path + headers + "\r\n";
    }

    private String put(String path, String body) {
        return "PUT /v1/" + path + headers + "Content-Length: " + body.length() + "\r\n\r\n" + body;
    }
}
