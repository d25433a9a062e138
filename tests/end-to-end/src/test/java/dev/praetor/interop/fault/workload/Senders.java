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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.Message;
import org.xbill.DNS.Section;

/**
 * The clients of the availability test. Each repeats one kind of request without retries, on its own thread, so a request
 * that waits delays no other kind. A client goes on after a failure, so that a run reports all faults that break
 * something. Owned by the fault thread.
 */
public final class Senders implements AutoCloseable {
    /** Shorter than the keepalive of 40 s, which would end the wait for a silent server even if nothing else did. */
    static final Duration TIMEOUT = Duration.ofSeconds(35);

    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final Cluster cluster;
    private final ClientThreads threads = new ClientThreads();

    /** These stop first, because they return only after a write. */
    private final ClientThreads watchThreads = new ClientThreads();

    private final List<Sender> senders = new ArrayList<>();
    private final Queue<Runnable> cleanup = new ConcurrentLinkedQueue<>();

    @FunctionalInterface
    interface Requests {
        void send(HttpConnection agent, int round) throws IOException;
    }

    /**
     * Where clients send their requests.
     *
     * @param agent called before each round, on the clients' threads
     * @param pause the delay between two rounds
     */
    public record Entrance(String name, Supplier<ServerProcess> agent, Duration pause) {
        /** For clients that add a way in, and should add little load. */
        public static final Duration LIGHT = Duration.ofMillis(750);

        public static Entrance of(ServerProcess agent) {
            return new Entrance(agent.name(), () -> agent, LIGHT);
        }
    }

    public Senders(Cluster cluster) {
        this.cluster = cluster;
    }

    static String ok(HttpResponse response) throws IOException {
        if (!response.ok()) {
            throw new IOException(
                    "status " + response.status() + ": " + response.body().strip());
        }
        return response.body().strip();
    }

    /** Repeats a step that the promise does not cover, such as the setup or an ACL write, until it succeeds. */
    static String retry(Callable<HttpResponse> request) {
        return await().dontCatchUncaughtExceptions()
                .atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(250))
                .pollInSameThread()
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(request, HttpResponse::ok)
                .body();
    }

    /** Waits until a change has arrived. Only an old result is tolerated, and no error. */
    static void awaitText(String expected, Callable<String> observer) {
        await().dontCatchUncaughtExceptions()
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(200))
                .pollInSameThread()
                .until(observer, seen -> seen.contains(expected));
    }

    boolean isServer(Entrance entrance) {
        return cluster.servers().contains(entrance.agent().get());
    }

    HttpConnection connect(ServerProcess agent) {
        HttpConnection connection = cluster.connect(agent, TIMEOUT);
        onClose(connection::close);
        return connection;
    }

    /** Registers a step to run once the clients have stopped. Thread-safe. */
    void onClose(Runnable step) {
        cleanup.add(step);
    }

    void start(Entrance entrance, String kind, Requests requests) {
        threads.start(sender(entrance, kind, requests), entrance.pause());
    }

    /** Another client keeps changing the result, so a watch that freezes times out. */
    void watch(Entrance entrance, String kind, String path) {
        AtomicLong index = new AtomicLong(1);
        Requests query = (http, _) -> {
            long seen = index.get();
            // A blocking query may return without a change, which is not progress.
            index.set(await().dontCatchUncaughtExceptions()
                    .atMost(TIMEOUT)
                    .pollDelay(Duration.ZERO)
                    .pollInSameThread()
                    .until(
                            () -> {
                                HttpResponse response = http.get(path + "&index=" + seen);
                                ok(response);
                                return response.number("x-consul-index");
                            },
                            next -> next > seen));
        };
        watchThreads.start(sender(entrance, kind, query), entrance.pause());
    }

    /** Keeps looking up a name that has one address. */
    void lookUp(Entrance entrance, String kind, String name) {
        Map<ServerProcess, DnsConnection> resolvers = new HashMap<>();
        onClose(() -> resolvers.values().forEach(DnsConnection::close));
        start(entrance, kind, (_, _) -> {
            ServerProcess agent = entrance.agent().get();
            // A timeout closes the connection, so only one that has responded is kept.
            DnsConnection open = resolvers.remove(agent);
            DnsConnection dns = open == null ? agent.dns(TIMEOUT, cluster.timers()) : open;
            Message response = dns.lookUp(name);
            resolvers.put(agent, dns);
            assertThat(response.getSection(Section.ANSWER))
                    .as("%s", response.getHeader())
                    .hasSize(1);
        });
    }

    private Sender sender(Entrance entrance, String kind, Requests requests) {
        Map<ServerProcess, HttpConnection> connections = new HashMap<>();
        Supplier<HttpConnection> connection = () -> {
            ServerProcess agent = entrance.agent().get();
            // A server that is not in use may restart, which would break an idle connection.
            connections.forEach((other, idle) -> {
                if (other != agent) {
                    idle.close();
                }
            });
            return connections.computeIfAbsent(agent, this::connect);
        };
        Sender sender = new Sender(kind + " on " + entrance.name(), connection, requests);
        senders.add(sender);
        return sender;
    }

    /** Waits until every client has started and finished another round, which has succeeded unless a failure is recorded. */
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
        cleanup.forEach(Runnable::run);
    }

    private static final class Sender implements Client {
        private final String name;
        private final Supplier<HttpConnection> connection;
        private final Requests requests;
        private final AtomicInteger rounds = new AtomicInteger();
        private final AtomicLong longestMillis = new AtomicLong();
        private final AtomicReference<@Nullable String> firstFailure = new AtomicReference<>();

        Sender(String name, Supplier<HttpConnection> connection, Requests requests) {
            this.name = name;
            this.connection = connection;
            this.requests = requests;
        }

        @Override
        public boolean step() {
            long started = System.nanoTime();
            try {
                requests.send(connection.get(), rounds.get() + 1);
            } catch (IOException | RuntimeException | AssertionError failure) {
                firstFailure.compareAndSet(null, name + " failed at " + Instant.now() + ": " + failure);
            }
            longestMillis.accumulateAndGet(
                    Duration.ofNanos(System.nanoTime() - started).toMillis(), Math::max);
            rounds.incrementAndGet();
            return true;
        }

        @Override
        public void close() {}
    }
}
