package dev.praetor.bench.load;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/** Sends each request to a random agent on a pooled connection, and counts the failures. Thread-safe. */
public final class LoadBalancer implements Closeable {

    private static final Duration HTTP_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration DNS_TIMEOUT = Duration.ofSeconds(5);
    private static final int LOGGED_FAILURES = 5;

    private final List<InetSocketAddress> agents;
    private final Map<InetSocketAddress, Deque<SimpleClient>> idle = new ConcurrentHashMap<>();
    private final Set<SimpleClient> open = ConcurrentHashMap.newKeySet();
    private final AtomicLong failures = new AtomicLong();
    private volatile boolean closed;

    public LoadBalancer(List<InetSocketAddress> agents) {
        this.agents = List.copyOf(agents);
        agents.forEach(this::reconnect);
    }

    /** Uses new connections to an agent from now on, because it has restarted. */
    public void reconnect(InetSocketAddress agent) {
        idle.put(agent, new ConcurrentLinkedDeque<>());
    }

    /** Sends an HTTP request. Returns the response if its status is 200. */
    public Optional<SimpleClient.Result> call(byte[] request) {
        InetSocketAddress agent = randomAgent();
        try {
            return closed
                    ? Optional.empty()
                    : Optional.of(call(agent, Objects.requireNonNull(idle.get(agent)), request));
        } catch (IOException failure) {
            if (!closed) {
                fail(agent, failure);
            }
            return Optional.empty();
        }
    }

    private SimpleClient.Result call(InetSocketAddress agent, Deque<SimpleClient> pool, byte[] request)
            throws IOException {
        SimpleClient client = pool.poll();
        if (client == null) {
            client = SimpleClient.discarding(agent, HTTP_TIMEOUT);
            open.add(client);
        }
        try {
            SimpleClient.Result result = client.mustCall(request);
            pool.push(client);
            return result;
        } catch (IOException failure) {
            open.remove(client);
            client.close();
            throw failure;
        }
    }

    /** Sends a DNS query to a random agent. All agents must use the same DNS port. */
    public void resolve(int port, byte[] query) {
        InetSocketAddress agent = new InetSocketAddress(randomAgent().getAddress(), port);
        try {
            DnsQueries.resolve(agent, query, DNS_TIMEOUT);
        } catch (IOException failure) {
            fail(agent, failure);
        }
    }

    private InetSocketAddress randomAgent() {
        return agents.get(ThreadLocalRandom.current().nextInt(agents.size()));
    }

    private void fail(InetSocketAddress agent, IOException failure) {
        if (failures.incrementAndGet() <= LOGGED_FAILURES) {
            System.err.println("a request to " + agent + " failed: " + failure.getMessage());
        }
    }

    public long failures() {
        return failures.get();
    }

    public boolean isClosed() {
        return closed;
    }

    /** Stops sending. The requests in flight continue, but no longer count as failures. */
    public void finish() {
        closed = true;
    }

    /** Aborts the requests in flight without counting them as failures. */
    @Override
    public void close() throws IOException {
        finish();
        for (SimpleClient client : open) {
            client.close();
        }
    }
}
