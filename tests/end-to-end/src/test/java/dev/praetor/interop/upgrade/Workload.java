package dev.praetor.interop.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.TestAgent;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Sends every kind of write through every agent in the background, and remembers the acknowledged ones. */
final class Workload implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final long INTERVAL_MILLIS = 100;

    private record Write(WriteKind kind, String name, TestAgent agent) {}

    private final Set<WriteKind> kinds;
    private final ScheduledExecutorService threads;
    private final AtomicInteger sequence = new AtomicInteger();
    private final Queue<Write> acknowledged = new ConcurrentLinkedQueue<>();
    private final Map<WriteKind, String> lastErrors = new ConcurrentHashMap<>();

    /** Starts one writer for each agent. A supplier returns the agent's current process. */
    Workload(Set<WriteKind> kinds, List<Supplier<TestAgent>> agents) {
        this.kinds = kinds;
        threads = Executors.newScheduledThreadPool(agents.size());
        for (Supplier<TestAgent> agent : agents) {
            AtomicInteger turn = new AtomicInteger();
            List<WriteKind> order = List.copyOf(kinds);
            var _ = threads.scheduleWithFixedDelay(
                    () -> write(order.get(turn.getAndIncrement() % order.size()), agent.get()),
                    0,
                    INTERVAL_MILLIS,
                    TimeUnit.MILLISECONDS);
        }
    }

    /** A write may fail while a server restarts. Its outcome is then unknown, so it is not checked. */
    private void write(WriteKind kind, TestAgent agent) {
        String name = "write-" + sequence.incrementAndGet();
        try {
            HttpResponse<String> response = kind.write(agent, name);
            if (response.statusCode() == 200) {
                acknowledged.add(new Write(kind, name, agent));
            } else {
                lastErrors.put(kind, response.statusCode() + " " + response.body());
            }
        } catch (UncheckedIOException unreachable) {
            lastErrors.put(kind, unreachable.toString());
        }
    }

    /** Waits until each agent has acknowledged another write of every kind. */
    void awaitEveryKind(List<TestAgent> agents) {
        Set<String> earlier = acknowledged.stream().map(Write::name).collect(Collectors.toSet());
        for (TestAgent agent : agents) {
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(acknowledged.stream()
                                    .filter(write -> write.agent().equals(agent) && !earlier.contains(write.name()))
                                    .map(Write::kind)
                                    .distinct())
                            .as("writes through %s; last errors: %s", agent.url(), lastErrors)
                            .containsAll(kinds));
        }
    }

    /** Checks that a server's own state has every write acknowledged so far, and returns their number. */
    int assertNothingIsLost(Server server) {
        List<Write> expected = List.copyOf(acknowledged);
        for (WriteKind kind : kinds) {
            await().atMost(TIMEOUT).pollDelay(Duration.ZERO).untilAsserted(() -> {
                HttpResponse<String> listing = server.agent().get(kind.listPath());
                assertThat(listing.statusCode()).as(listing.body()).isIn(200, 404);
                assertThat(expected.stream()
                                .filter(write -> write.kind() == kind && !kind.isApplied(listing.body(), write.name()))
                                .map(Write::name))
                        .as("lost %s writes on %s", kind, server)
                        .isEmpty();
            });
        }
        return expected.size();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
