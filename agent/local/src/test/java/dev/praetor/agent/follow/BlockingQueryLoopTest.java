package dev.praetor.agent.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** In these tests, a response is its own index. */
class BlockingQueryLoopTest {

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final List<Long> requestedIndexes = new ArrayList<>();
    private final List<String> notified = new ArrayList<>();
    private PendingReply<Long> pending = new PendingReply<>();
    private int cancelled;

    private final BlockingQueryLoop<Long> loop = new BlockingQueryLoop<>(
            new BlockingQueryLoop.Subject<>(this::read, response -> response),
            Duration.ZERO,
            new BlockingQueryLoop.Listener<>() {
                @Override
                public void responded(Long response) {
                    notified.add("answer " + response);
                }

                @Override
                public void failed(Throwable cause) {
                    notified.add(cause.getMessage());
                }
            },
            clock,
            timers,
            new Random(1));

    private Reply<Long> read(long index) {
        requestedIndexes.add(index);
        pending = new PendingReply<>(() -> cancelled++);
        return pending;
    }

    private void tick() {
        timers.advance(Duration.ofMillis(10));
    }

    @Test
    void blocksOnTheLatestIndex() {
        loop.begin();
        pending.succeed(5L);
        tick();
        pending.succeed(8L);
        tick();
        assertThat(requestedIndexes).containsExactly(0L, 5L, 8L);
        assertThat(notified).containsExactly("answer 5", "answer 8");
    }

    @Test
    void restartsWhenTheIndexGoesBackward() {
        loop.begin();
        pending.succeed(5L);
        tick();
        pending.succeed(3L);
        tick();
        assertThat(requestedIndexes).containsExactly(0L, 5L, 0L);
    }

    @Test
    void backsOffAndResetsTheIndexAfterFailures() {
        loop.begin();
        pending.succeed(5L);
        tick();
        for (int failures = 1; failures < 12; failures++) {
            pending.fail(new IllegalStateException("gone"));
            long seconds = Math.min(60, 1L << (failures - 1));
            int before = requestedIndexes.size();
            timers.advance(Duration.ofSeconds(seconds).minusMillis(1));
            assertThat(requestedIndexes).as("after %s failures", failures).hasSize(before);
            timers.advance(Duration.ofMillis(seconds * 500 + 1));
            assertThat(requestedIndexes).as("after %s failures", failures).hasSize(before + 1);
            assertThat(requestedIndexes.getLast()).isZero();
        }
        assertThat(notified).contains("gone");
    }

    @Test
    void doesNotSpinWhenQueriesReturnImmediatelyUnchanged() {
        loop.begin();
        pending.succeed(5L);
        tick();
        pending.succeed(5L);
        timers.advance(Duration.ofMillis(999));
        assertThat(requestedIndexes).hasSize(2);
        timers.advance(Duration.ofMillis(501));
        assertThat(requestedIndexes).hasSize(3);
    }

    @Test
    void closeCancelsThePendingQuery() {
        loop.begin();
        loop.close();
        assertThat(cancelled).isEqualTo(1);
        timers.advance(Duration.ofMinutes(2));
        assertThat(requestedIndexes).hasSize(1);
        assertThat(notified).isEmpty();
    }
}
