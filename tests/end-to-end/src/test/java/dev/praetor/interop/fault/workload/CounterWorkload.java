package dev.praetor.interop.fault.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.fault.check.KvEntry;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.HttpResponse;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Clients that increment one counter with check-and-set, and never retry. Each also keeps a session with a 10 s TTL, and
 * overwrites a key of its own, which a late write would set back. Owned by the fault thread.
 */
public final class CounterWorkload implements AutoCloseable {

    private static final String PREFIX = "/v1/kv/counting/";
    private static final String COUNTER = "counter";
    private static final KvEntry ABSENT = new KvEntry("0", 0);
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final Cluster cluster;
    private final Duration pause;
    private final ClientThreads threads = new ClientThreads();
    private final List<Counting> clients = new ArrayList<>();
    private final AtomicInteger acknowledged = new AtomicInteger();

    /** @param pause the delay between two rounds of a client */
    public CounterWorkload(Cluster cluster, Duration pause) {
        this.cluster = cluster;
        this.pause = pause;
    }

    /** Starts a client as soon as its agent is in the catalog. */
    public void startClient(ServerProcess agent) {
        HttpConnection connection = cluster.connect(agent, LIMIT);
        HttpResponse created = await("a session on " + agent.name())
                .atMost(LIMIT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> connection.put("/v1/session/create", "{\"TTL\": \"10s\"}"), HttpResponse::ok);
        String session = created.body().replaceAll("(?s).*\"ID\": ?\"([^\"]+)\".*", "$1");
        Counting client = new Counting(connection, agent.name() + "-" + clients.size(), session);
        clients.add(client);
        threads.start(client, pause);
    }

    /** Waits until every client has finished several more rounds, and fails if any request has failed. */
    public void awaitProgress() {
        for (Counting client : clients) {
            int target = client.rounds.get() + 5;
            await("progress of " + client.name)
                    .atMost(LIMIT)
                    .pollDelay(Duration.ZERO)
                    .until(() ->
                            client.rounds.get() >= target || !threads.failures().isEmpty());
        }
        assertThat(threads.failures()).isEmpty();
    }

    /** Stops the clients, and fails unless the counter equals its acknowledged increments. */
    public void verify() {
        awaitProgress();
        threads.stop();
        assertThat(threads.failures()).isEmpty();
        for (Counting client : clients) {
            assertThat(client.readCounter().value()).isEqualTo(acknowledged.toString());
        }
    }

    @Override
    public void close() {
        threads.stop();
        clients.forEach(Client::close);
    }

    private final class Counting implements Client {
        private final HttpConnection connection;
        private final String name;
        private final String session;
        private final AtomicInteger rounds = new AtomicInteger();

        Counting(HttpConnection connection, String name, String session) {
            this.connection = connection;
            this.name = name;
            this.session = session;
        }

        @Override
        public boolean step() {
            KvEntry counter = readCounter();
            String next = Integer.toString(Integer.parseInt(counter.value()) + 1);
            if (put(PREFIX + COUNTER + "?cas=" + counter.index(), next).equals("true")) {
                acknowledged.incrementAndGet();
            }
            put(PREFIX + name, Integer.toString(rounds.get() + 1));
            put("/v1/session/renew/" + session, "");
            rounds.incrementAndGet();
            return true;
        }

        /** Also checks that the client's own key has its last value. */
        KvEntry readCounter() {
            Outcome read = Outcome.of(() -> connection.get(PREFIX + "?recurse&consistent"));
            if (!(read instanceof Outcome.Answered(HttpResponse response))) {
                throw new AssertionError(name + " failed to read: " + read);
            }
            Map<String, KvEntry> entries = KvJson.entries(response.body());
            assertThat(entries.getOrDefault(name, ABSENT).value())
                    .as("the key of %s", name)
                    .isEqualTo(rounds.toString());
            return entries.getOrDefault(COUNTER, ABSENT);
        }

        private String put(String path, String body) {
            Outcome outcome = Outcome.of(() -> connection.put(path, body));
            if (outcome instanceof Outcome.Answered(HttpResponse response) && response.ok()) {
                return response.body().strip();
            }
            throw new AssertionError(name + " failed to PUT " + path + ": " + outcome);
        }

        @Override
        public void close() {
            connection.close();
        }
    }
}
