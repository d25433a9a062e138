package dev.praetor.agent.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.gossip.PoolException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServerRediscoveryTest {

    private static final Duration INTERVAL = Duration.ofSeconds(30);

    private final ManualTimers timers = new ManualTimers(new ManualClock());
    private final List<List<String>> joins = new ArrayList<>();
    private boolean noServers;

    private ServerRediscovery start(String... addresses) {
        ServerRediscovery rediscovery = new ServerRediscovery(
                new RetryJoin.Plan("LAN", List.of(addresses), INTERVAL, 1),
                () -> noServers,
                dialed -> {
                    joins.add(dialed);
                    return Reply.failed(new PoolException("nobody"));
                },
                timers);
        rediscovery.start();
        return rediscovery;
    }

    @Test
    void joinsOnlyWhileNoServerIsAliveAndIgnoresRetryMax() {
        start("a", "b");
        timers.advance(INTERVAL.multipliedBy(10));
        assertThat(joins).isEmpty();

        noServers = true;
        timers.advance(INTERVAL.multipliedBy(5));
        assertThat(joins).hasSize(5).containsOnly(List.of("a", "b"));

        noServers = false;
        timers.advance(INTERVAL.multipliedBy(10));
        assertThat(joins).hasSize(5);
    }

    @Test
    void doesNothingWithoutAddressesOrAfterItIsStopped() {
        noServers = true;
        start();
        start("a").stop();
        timers.advance(INTERVAL.multipliedBy(2));

        assertThat(joins).isEmpty();
        assertThat(timers.waiting()).isZero();
    }
}
