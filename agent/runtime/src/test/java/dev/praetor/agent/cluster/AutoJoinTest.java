package dev.praetor.agent.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class AutoJoinTest {

    @Test
    void resolvesProvidersOnEveryAttempt() {
        ManualTimers timers = new ManualTimers(new ManualClock());
        Queue<List<String>> results = new ConcurrentLinkedQueue<>(List.of(List.of(), List.of("old"), List.of("new")));
        List<List<String>> dialed = new CopyOnWriteArrayList<>();
        AtomicBoolean joined = new AtomicBoolean();
        AutoJoin join = new AutoJoin(
                _ -> results.remove(),
                addresses -> {
                    dialed.add(addresses);
                    return addresses.contains("new") ? Reply.of(1) : Reply.failed(new IOException("refused"));
                },
                () -> false);

        new RetryJoin(
                        new RetryJoin.Plan("LAN", List.of("provider=k8s"), Duration.ofSeconds(30), 0),
                        join,
                        timers,
                        () -> {},
                        _ -> {})
                .start(() -> joined.set(true));
        await().until(timers::advanceToNext);
        await().until(timers::advanceToNext);

        await().untilTrue(joined);
        assertThat(dialed).containsExactly(List.of("old"), List.of("new"));
    }
}
