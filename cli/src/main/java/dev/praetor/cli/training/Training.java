package dev.praetor.cli.training;

import dev.praetor.base.go.GoHosts;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ClientFlags;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Exercises a new agent with typical client traffic while its JVM records the ahead-of-time cache. The cache holds the
 * loaded classes and the hot methods, which later agents compile on first use.
 */
public final class Training {

    /** Packages may be built at idle priority, which leaves the agents about 1% of a busy machine. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(15);

    private static final Duration TIME_PER_ROLE = Duration.ofSeconds(5);

    /** A development agent uses only the cached classes, which a short load is enough to load. */
    private static final Duration BRIEF_TIME = Duration.ofMillis(500);

    /** The JVM compiles a method after 256 calls. A busy machine stops at the time limit instead. */
    private static final int ROUNDS = 270;

    private static final Duration TIME_FOR_ROUNDS = Duration.ofSeconds(20);

    private static final int RPC_PORT_OFFSET = 5;

    /** Enough handshakes to make the cryptography hot. */
    private static final int HANDSHAKES = 50;

    private final String host;
    private final int port;
    private final ConsulClient client;
    private final TrainingRequests requests;

    private Training(String kind, String host, int port) throws ClientException, IOException, GeneralSecurityException {
        this.host = host;
        this.port = port;
        this.client = client(host + ":" + port);
        this.requests = new TrainingRequests(kind, host + ":" + port, GoHosts.lookup(host, port + 2));
    }

    /**
     * Fails if the agent's process exits before it responds, or if it does not respond within 15 minutes. Later
     * failures, such as timeouts on a busy machine, are printed and skipped, and the cache is built from the remaining
     * steps.
     *
     * @param arguments the agent's kind ({@code client}, {@code dev}, or {@code agent} for one of two servers), its
     *     process ID, its address and its HTTP port (HTTPS and DNS use the next two ports); for a server, also the
     *     HTTP port of its peer. The token and the TLS settings come from the environment
     */
    public static void main(String[] arguments)
            throws ClientException, IOException, GeneralSecurityException, InterruptedException {
        Training training = new Training(arguments[0], arguments[2], Integer.parseInt(arguments[3]));
        awaitLeader(training.client, Long.parseLong(arguments[1]));
        training.requests.send("once", 0, training.client).forEach(Training::report);
        switch (arguments[0]) {
            case "agent" -> training.trainServer(Integer.parseInt(arguments[4]));
            case "client" -> {
                training.repeatRequests();
                training.load(TIME_PER_ROLE, training.port);
            }
            default -> training.load(BRIEF_TIME, training.port);
        }
    }

    /**
     * Loads a server first as a follower and then as the leader, since any server may start as either. The leader also
     * gets requests that its peer forwards.
     */
    private void trainServer(int peerPort) throws ClientException, IOException, InterruptedException {
        try {
            for (int handshake = 0; handshake < HANDSHAKES; handshake++) {
                // A client would reuse its connection.
                client("https://" + host + ":" + (port + 1)).get(new Target("/v1/status/leader"));
            }
        } catch (ClientException failure) {
            report(String.valueOf(failure.getMessage()));
        }
        switchRole(false);
        load(TIME_PER_ROLE, port);
        switchRole(true);
        repeatRequests();
        load(TIME_PER_ROLE, port, peerPort);
    }

    private void load(Duration time, int... ports) throws IOException, InterruptedException {
        List<InetSocketAddress> agents = new ArrayList<>();
        for (int each : ports) {
            agents.add(GoHosts.lookup(host, each));
        }
        new TrainingLoad(agents, requests.applicationToken).run(time);
    }

    /** Needs the data that {@link TrainingLoad} has written to the cluster. */
    private void repeatRequests() throws ClientException {
        ConsulClient operator = new ClientFlags().connect(terminal(host + ":" + port), requests.operatorToken);
        long deadline = System.nanoTime() + TIME_FOR_ROUNDS.toNanos();
        for (int round = 0; round < ROUNDS && System.nanoTime() < deadline; round++) {
            requests.send("often", round, operator).forEach(Training::report);
        }
    }

    /**
     * Makes the server the leader or the follower of its two-server cluster. If that fails, it is trained in its
     * current role.
     */
    private void switchRole(boolean leader) {
        try {
            // Blocks until there is a leader.
            writeKey(client);
            if (client.get(new Target("/v1/status/leader")).text().contains(":" + (port + RPC_PORT_OFFSET)) != leader) {
                client.send("POST", new Target("/v1/operator/raft/transfer-leader"), new byte[0])
                        .requireSuccess();
                writeKey(client);
            }
        } catch (ClientException failure) {
            report(String.valueOf(failure.getMessage()));
        }
    }

    private static void report(String failure) {
        System.err.println("training: " + failure);
    }

    private static void writeKey(ConsulClient client) throws ClientException {
        client.put(new Target("/v1/kv/training/key"), "value".getBytes(StandardCharsets.UTF_8))
                .requireSuccess();
    }

    static ConsulClient client(String address) throws ClientException {
        return new ClientFlags().connect(terminal(address));
    }

    private static Terminal terminal(String address) {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.put("CONSUL_HTTP_ADDR", address);
        return new Terminal(System.in, System.out, System.err, environment);
    }

    /** Writes the key {@code training/key} as soon as the agent with this process ID accepts it. */
    static void awaitLeader(ConsulClient client, long agent) throws ClientException, InterruptedException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (true) {
            try {
                writeKey(client);
                return;
            } catch (ClientException notYet) {
                if (System.nanoTime() > deadline || ProcessHandle.of(agent).isEmpty()) {
                    throw notYet;
                }
                TimeUnit.MILLISECONDS.sleep(50);
            }
        }
    }
}
