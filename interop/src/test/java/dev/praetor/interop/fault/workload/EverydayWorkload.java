package dev.praetor.interop.fault.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.DnsConnection;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.HttpResponse;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.Section;

/**
 * Sends every kind of everyday request through client agents, without retries. Each kind has its own client, so a
 * request that waits delays no other kind. A client goes on after a failure, so that a run reports all faults that break
 * something. Owned by the fault thread.
 */
public final class EverydayWorkload implements AutoCloseable {

    /** Shorter than the keepalive of 40 s, which would end the wait for a silent server even if nothing else did. */
    private static final Duration TIMEOUT = Duration.ofSeconds(35);

    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final Cluster cluster;
    private final ClientThreads threads = new ClientThreads();

    /** These stop first, because they return only after a write. */
    private final ClientThreads watchThreads = new ClientThreads();

    private final List<Sender> senders = new ArrayList<>();
    private final List<DnsConnection> resolvers = new ArrayList<>();

    @FunctionalInterface
    private interface Requests {
        void send(HttpConnection agent, int round) throws IOException;
    }

    public EverydayWorkload(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Starts the clients of an agent that is in the catalog. */
    public void startClients(ServerProcess agent) throws IOException {
        String name = agent.name();
        String key = "/v1/kv/everyday/" + name;
        String session;
        String checks;
        try (HttpConnection connection = cluster.connect(agent, TIMEOUT)) {
            ok(connection.put(key, "0"));
            register(connection, name, 0);
            session = createSession(connection);
            assertThat(ok(connection.put(key + "-lock?acquire=" + session, ""))).isEqualTo("true");
            checks = ok(connection.get("/v1/health/node/" + name));
        }
        DnsConnection dns = agent.dns(TIMEOUT, cluster.timers());
        resolvers.add(dns);

        start(agent, "read", (http, _) -> ok(http.get(key)));
        start(agent, "stale read", (http, _) -> ok(http.get(key + "?stale")));
        start(agent, "consistent read", (http, _) -> ok(http.get(key + "?consistent")));
        start(
                agent,
                "DNS",
                (_, _) -> assertThat(dns.lookUp(name + ".service.consul.").getSection(Section.ANSWER))
                        .hasSize(1));
        start(agent, "write", (http, round) -> ok(http.put(key, Integer.toString(round))));
        start(agent, "transaction", (http, round) -> createAndDelete(http, "once/" + name + "/" + round));
        start(agent, "renewal", (http, _) -> ok(http.put("/v1/session/renew/" + session, "")));
        start(agent, "lock", (http, round) -> lockOnce(http, key + "-" + round));
        start(agent, "catalog registration", (http, round) -> register(http, name, round));
        start(agent, "agent registration", (http, round) -> registerLocally(http, name + "-local", round));
        // The body includes the modify index, so it also shows a failure between two reads.
        start(
                agent,
                "node check",
                (http, _) -> assertThat(ok(http.get("/v1/health/node/" + name))).isEqualTo(checks));
        watch(agent, "watch", key + "?wait=5m");
        watch(agent, "stale watch", key + "?wait=5m&stale");
        watch(agent, "streamed watch", "/v1/health/service/" + name + "?wait=5m");
    }

    private static String ok(HttpResponse response) throws IOException {
        if (!response.ok()) {
            throw new IOException(
                    "status " + response.status() + ": " + response.body().strip());
        }
        return response.body().strip();
    }

    private static String createSession(HttpConnection http) throws IOException {
        return ok(http.put("/v1/session/create", "{\"TTL\": \"10s\", \"Behavior\": \"delete\"}"))
                .replaceAll("(?s).*\"ID\": ?\"([^\"]+)\".*", "$1");
    }

    private static void lockOnce(HttpConnection http, String key) throws IOException {
        String session = createSession(http);
        assertThat(ok(http.put(key + "?acquire=" + session, ""))).isEqualTo("true");
        assertThat(ok(http.put(key + "?release=" + session, ""))).isEqualTo("true");
        ok(http.put("/v1/session/destroy/" + session, ""));
        ok(http.delete(key));
    }

    /** The transaction would be rolled back if it were applied twice. */
    private static void createAndDelete(HttpConnection http, String key) throws IOException {
        ok(http.put("/v1/txn", "[{\"KV\": {\"Verb\": \"cas\", \"Key\": \"%s\", \"Index\": 0}}]".formatted(key)));
        ok(http.delete("/v1/kv/" + key));
    }

    private static void register(HttpConnection http, String service, int round) throws IOException {
        ok(http.put("/v1/catalog/register", """
            {"Node": "external-%1$s", "Address": "192.0.2.1", "Service": {"Service": "%1$s", "Tags": ["%2$d"]}}
            """.formatted(service, round)));
    }

    /** The agent returns 200 even if it could not update the catalog, so this checks that too. */
    private static void registerLocally(HttpConnection http, String service, int round) throws IOException {
        String tag = "\"round-" + round + "\"";
        ok(http.put("/v1/agent/service/register", "{\"Name\": \"%s\", \"Tags\": [%s]}".formatted(service, tag)));
        assertThat(ok(http.get("/v1/catalog/service/" + service + "?consistent")))
                .contains(tag);
    }

    private void start(ServerProcess agent, String kind, Requests requests) {
        threads.start(sender(agent, kind, requests), PAUSE);
    }

    /** Another client keeps changing the result, so a watch that freezes times out. */
    private void watch(ServerProcess agent, String kind, String path) {
        AtomicLong index = new AtomicLong(1);
        Requests query = (http, _) -> {
            HttpResponse response = http.get(path + "&index=" + index.get());
            ok(response);
            index.set(response.number("x-consul-index"));
        };
        watchThreads.start(sender(agent, kind, query), PAUSE);
    }

    private Sender sender(ServerProcess agent, String kind, Requests requests) {
        Sender sender = new Sender(kind + " on " + agent.name(), cluster.connect(agent, TIMEOUT), requests);
        senders.add(sender);
        return sender;
    }

    /** Waits until every client has started and finished another round, with any result. */
    public void awaitProgress() {
        List<Integer> targets =
                senders.stream().map(sender -> sender.rounds.get() + 2).toList();
        for (int i = 0; i < targets.size(); i++) {
            Sender sender = senders.get(i);
            int target = targets.get(i);
            await("progress of " + sender.name)
                    .atMost(LIMIT)
                    .pollDelay(Duration.ZERO)
                    .until(() -> sender.rounds.get() >= target);
        }
    }

    /** Returns each client's first failure since the last call. */
    public List<String> takeFailures() {
        List<String> failures = new ArrayList<>();
        for (Sender sender : senders) {
            String failure = sender.firstFailure.getAndSet(null);
            if (failure != null) {
                failures.add(failure);
            }
        }
        return failures;
    }

    /** Returns the longest round since the last call in milliseconds, for the clients that took over a second. */
    public Map<String, Long> takeDelays() {
        Map<String, Long> delays = new TreeMap<>();
        senders.forEach(sender -> delays.put(sender.name, sender.longestMillis.getAndSet(0)));
        delays.values().removeIf(millis -> millis <= 1000);
        return delays;
    }

    @Override
    public void close() {
        watchThreads.stop();
        threads.stop();
        senders.forEach(Client::close);
        resolvers.forEach(DnsConnection::close);
    }

    private static final class Sender implements Client {
        private final String name;
        private final HttpConnection connection;
        private final Requests requests;
        private final AtomicInteger rounds = new AtomicInteger();
        private final AtomicLong longestMillis = new AtomicLong();
        private final AtomicReference<@Nullable String> firstFailure = new AtomicReference<>();

        Sender(String name, HttpConnection connection, Requests requests) {
            this.name = name;
            this.connection = connection;
            this.requests = requests;
        }

        @Override
        public boolean step() {
            long started = System.nanoTime();
            try {
                requests.send(connection, rounds.get() + 1);
            } catch (IOException | AssertionError failure) {
                firstFailure.compareAndSet(null, name + " failed at " + Instant.now() + ": " + failure);
            }
            longestMillis.accumulateAndGet(
                    Duration.ofNanos(System.nanoTime() - started).toMillis(), Math::max);
            rounds.incrementAndGet();
            return true;
        }

        @Override
        public void close() {
            connection.close();
        }
    }
}
