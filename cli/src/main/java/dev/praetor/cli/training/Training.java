package dev.praetor.cli.training;

import dev.praetor.base.go.GoHosts;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ClientFlags;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Exercises a new agent with typical client traffic while its JVM records the ahead-of-time cache. The cache holds the
 * loaded classes and the hot methods, which later agents compile on first use.
 */
public final class Training {

    /** Packages may be built at idle priority, which leaves the agents about 1% of a busy machine. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(15);

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration TIME_PER_ROLE = Duration.ofSeconds(5);

    /** A development agent uses only the cached classes, which a short load is enough to load. */
    private static final Duration BRIEF_TIME = Duration.ofMillis(500);

    private static final int RPC_PORT_OFFSET = 5;

    /** Enough handshakes to make the cryptography hot. */
    private static final int HANDSHAKES = 50;

    private static final List<String> PATHS = List.of(
            "/v1/kv/training/",
            "/v1/health/service/consul",
            "/v1/catalog/services",
            "/v1/catalog/nodes",
            "/v1/health/state/any",
            "/v1/agent/self",
            "/v1/agent/services",
            "/v1/agent/checks",
            "/v1/agent/metrics",
            "/v1/status/leader",
            "/v1/session/list",
            "/v1/agent/connect/ca/roots",
            "/v1/agent/connect/ca/leaf/training",
            "/ui/");

    /** A DNS query for the A records of the {@code consul} service, in wire format. */
    private static final byte[] DNS_QUERY =
            "\0\1\1\0\0\1\0\0\0\0\0\0\6consul\7service\6consul\0\0\1\0\1".getBytes(StandardCharsets.ISO_8859_1);

    private final String host;
    private final int port;
    private final ConsulClient client;

    private Training(String host, int port) throws ClientException {
        this.host = host;
        this.port = port;
        this.client = client(host + ":" + port);
    }

    /**
     * Exits with status 1 if the agent's process exits before it responds, or if it does not respond within 15
     * minutes. Later failures, such as timeouts on a busy machine, are printed and skipped, and the cache is built from
     * the remaining steps.
     *
     * @param arguments the agent's kind ({@code client}, {@code dev}, or {@code agent} for one of two servers), its
     *     process ID, its address and its HTTP port (HTTPS and DNS use the next two ports); for a server, also the
     *     HTTP port of its peer. The token and the TLS settings come from the environment
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        String kind = arguments[0];
        Training training;
        try {
            training = new Training(arguments[2], Integer.parseInt(arguments[3]));
            training.awaitLeader(Long.parseLong(arguments[1]));
        } catch (ClientException failure) {
            System.err.println(failure.getMessage());
            System.exit(1);
            return;
        }
        String token = System.getenv().getOrDefault("CONSUL_HTTP_TOKEN", "");
        try {
            training.exerciseApi();
            if (!kind.equals("dev")) {
                token = training.createToken(kind);
            }
            if (kind.equals("agent")) {
                training.exerciseTls();
            }
        } catch (ClientException | IOException failure) {
            System.err.println("training: " + failure.getMessage());
        }
        if (kind.equals("agent")) {
            training.loadInBothRoles(Integer.parseInt(arguments[4]), token);
        } else {
            new TrainingLoad(List.of(GoHosts.lookup(training.host, training.port)), token)
                    .run(kind.equals("dev") ? BRIEF_TIME : TIME_PER_ROLE);
        }
    }

    /**
     * Loads a server first as a follower and then as the leader, since any server may start as either. The leader also
     * gets requests that its peer forwards.
     */
    private void loadInBothRoles(int peerPort, String token) throws IOException, InterruptedException {
        InetSocketAddress own = GoHosts.lookup(host, port);
        switchRole(false);
        new TrainingLoad(List.of(own), token).run(TIME_PER_ROLE);
        switchRole(true);
        new TrainingLoad(List.of(own, GoHosts.lookup(host, peerPort)), token).run(TIME_PER_ROLE);
    }

    /** Creates an application's token, whose requests are checked against ACL rules, and returns its secret. */
    private String createToken(String policy) throws ClientException {
        String rules = Stream.of("key", "node", "service")
                .map(resource -> resource + "_prefix \\\"\\\" { policy = \\\"write\\\" }")
                .collect(Collectors.joining(" "));
        client.put(new Target("/v1/acl/policy"), utf8("""
            {"Name": "%s", "Rules": "%s"}\
            """.formatted(policy, rules)))
                .requireSuccess();
        String secret = UUID.randomUUID().toString();
        client.put(new Target("/v1/acl/token"), utf8("""
            {"SecretID": "%s", "Policies": [{"Name": "%s"}]}\
            """.formatted(secret, policy)))
                .requireSuccess();
        return secret;
    }

    /**
     * Makes the server the leader or the follower of its two-server cluster. If that fails, it is trained in its
     * current role.
     */
    private void switchRole(boolean leader) {
        try {
            // Blocks until there is a leader.
            writeKey();
            if (client.get(new Target("/v1/status/leader")).text().contains(":" + (port + RPC_PORT_OFFSET)) != leader) {
                client.send("POST", new Target("/v1/operator/raft/transfer-leader"), new byte[0])
                        .requireSuccess();
                writeKey();
            }
        } catch (ClientException failure) {
            System.err.println("training: " + failure.getMessage());
        }
    }

    private void writeKey() throws ClientException {
        client.put(new Target("/v1/kv/training/key"), utf8("value")).requireSuccess();
    }

    private static ConsulClient client(String address) throws ClientException {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.put("CONSUL_HTTP_ADDR", address);
        return new ClientFlags().connect(new Terminal(System.in, System.out, System.err, environment));
    }

    private void awaitLeader(long agent) throws ClientException, InterruptedException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (true) {
            try {
                writeKey();
                return;
            } catch (ClientException notYet) {
                if (System.nanoTime() > deadline || ProcessHandle.of(agent).isEmpty()) {
                    throw notYet;
                }
                TimeUnit.MILLISECONDS.sleep(50);
            }
        }
    }

    private void exerciseApi() throws ClientException, IOException {
        client.put(new Target("/v1/agent/service/register"), utf8("""
            {"Name": "training", "Checks": [{"TTL": "10s"}, {"HTTP": "http://%s:%d/v1/status/leader", "Interval": "1s"}]}\
            """.formatted(host, port)))
                .requireSuccess();
        client.put(new Target("/v1/agent/check/pass/service:training:1"), new byte[0]);
        client.put(new Target("/v1/session/create"), utf8("{\"Name\": \"training\"}"));
        client.get(new Target("/v1/health/service/training").with("cached", ""));
        for (String path : PATHS) {
            client.get(new Target(path).with("recurse", ""));
        }
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(GoHosts.lookup(host, port + 2));
            socket.setSoTimeout((int) RESPONSE_TIMEOUT.toMillis());
            socket.send(new DatagramPacket(DNS_QUERY, DNS_QUERY.length));
            socket.receive(new DatagramPacket(new byte[512], 512));
        }
    }

    private void exerciseTls() throws ClientException {
        ConsulClient tlsClient = client("https://" + host + ":" + (port + 1));
        for (int handshake = 0; handshake < HANDSHAKES; handshake++) {
            tlsClient.get(new Target("/v1/status/leader"));
        }
    }

    private static byte[] utf8(String body) {
        return body.getBytes(StandardCharsets.UTF_8);
    }
}
