package dev.praetor.agent.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.gossip.PoolException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Join retries (config.md section 2, {@code retry_join}; cli.md section 1.6). */
class RetryJoinTest {

    private final ManualTimers timers = new ManualTimers(new ManualClock());
    private final List<List<String>> joins = new ArrayList<>();
    private final List<String> fatalErrors = new ArrayList<>();
    private int attempted;
    private int joined;
    private boolean reachable;
    private boolean isolated;

    private RetryJoin retry(int max, String... addresses) {
        return new RetryJoin(
                new RetryJoin.Plan("LAN", List.of(addresses), Duration.ofSeconds(30), max),
                new AutoJoin(
                        entries -> entries,
                        requested -> {
                            joins.add(requested);
                            return reachable ? Reply.of(1) : Reply.failed(new PoolException("nobody"));
                        },
                        () -> isolated),
                timers,
                () -> attempted++,
                fatalErrors::add);
    }

    @Test
    void retriesUntilAJoinSucceeds() {
        retry(0, "a", "b:1").start(() -> joined++);
        assertThat(joins).containsExactly(List.of("a", "b:1"));
        assertThat(attempted).isEqualTo(1);
        timers.advance(Duration.ofMinutes(10));
        assertThat(joins).hasSize(21);
        assertThat(joined).isZero();
        reachable = true;
        timers.advance(Duration.ofMinutes(10));
        assertThat(joins).hasSize(22);
        assertThat(joined).isEqualTo(1);
        assertThat(attempted).isEqualTo(1);
        assertThat(fatalErrors).isEmpty();
    }

    @Test
    void pausesBetweenAttemptsEvenWithoutAnInterval() {
        new RetryJoin(
                        new RetryJoin.Plan("LAN", List.of("a"), Duration.ZERO, 100),
                        requested -> {
                            joins.add(requested);
                            return Reply.failed(new PoolException("nobody"));
                        },
                        timers,
                        () -> attempted++,
                        fatalErrors::add)
                .start(() -> joined++);

        timers.advance(Duration.ofSeconds(10));

        assertThat(joins).hasSize(11);
    }

    @Test
    void joinsOnTheFirstAttempt() {
        reachable = true;
        retry(3, "a").start(() -> joined++);
        assertThat(attempted).isEqualTo(1);
        assertThat(joined).isEqualTo(1);
        assertThat(timers.waiting()).isZero();
    }

    @Test
    void givesUpAfterTheConfiguredNumberOfRetries() {
        retry(2, "a").start(() -> joined++);
        timers.advance(Duration.ofMinutes(10));
        assertThat(joins).hasSize(3);
        assertThat(fatalErrors).containsExactly("agent: max join LAN retry exhausted, exiting");
    }

    @Test
    void doesNothingWithoutAddresses() {
        retry(1).start(() -> joined++);
        assertThat(joins).isEmpty();
        assertThat(attempted).isEqualTo(1);
        assertThat(joined).isEqualTo(1);
        assertThat(timers.waiting()).isZero();
    }

    @Test
    void reachingAMemberByAnotherRouteEndsNeitherTheAttemptNorTheRetries() {
        PendingReply<Integer> first = new PendingReply<>();
        RetryJoin retry = new RetryJoin(
                new RetryJoin.Plan("LAN", List.of("a"), Duration.ofSeconds(30), 0),
                requested -> {
                    joins.add(requested);
                    return joins.size() == 1 ? first : Reply.failed(new PoolException("nobody"));
                },
                timers,
                () -> attempted++,
                fatalErrors::add);
        retry.start(() -> joined++);
        retry.reportJoined();
        assertThat(joined).isEqualTo(1);
        assertThat(attempted).isZero();

        first.fail(new PoolException("nobody"));
        timers.advance(Duration.ofSeconds(30));
        retry.complete();
        timers.advance(Duration.ofMinutes(10));
        assertThat(joins).hasSize(2);
        assertThat(joined).isEqualTo(1);
        assertThat(attempted).isEqualTo(1);
    }

    @Test
    void stopsOnAgentShutdown() {
        RetryJoin retry = retry(0, "a");
        retry.start(() -> joined++);
        retry.stop();
        timers.advance(Duration.ofMinutes(10));
        assertThat(joins).hasSize(1);
    }

    @Test
    void keepsTryingTheOtherAddressesWhileItHasReachedOnlyItself() {
        reachable = true;
        isolated = true;
        retry(1, "self", "other").start(() -> joined++);
        assertThat(joined).isEqualTo(1);
        timers.advance(Duration.ofSeconds(90));
        assertThat(joins).hasSize(4);

        isolated = false;
        timers.advance(Duration.ofMinutes(10));
        assertThat(joins).hasSize(5);
        assertThat(joined).isEqualTo(1);
        assertThat(fatalErrors).isEmpty();
    }

    @Test
    void listWithOnlyItselfIsDone() {
        reachable = true;
        isolated = true;
        retry(0, "self").start(() -> joined++);
        assertThat(timers.waiting()).isZero();
    }
}
