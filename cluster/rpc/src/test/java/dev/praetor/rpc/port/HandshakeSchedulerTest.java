package dev.praetor.rpc.port;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.time.ManualClock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class HandshakeSchedulerTest {

    private final Deque<Runnable> turns = new ArrayDeque<>();
    private final ManualClock clock = new ManualClock();
    private final HandshakeScheduler queue = new HandshakeScheduler(turns::add, clock);
    private final List<Integer> ran = new ArrayList<>();
    private final List<Integer> dropped = new ArrayList<>();

    private HandshakeScheduler.Step step(int number) {
        return new HandshakeScheduler.Step() {
            @Override
            public void run() {
                ran.add(number);
            }

            @Override
            public void drop() {
                dropped.add(number);
            }
        };
    }

    @Test
    void urgentStepsGoFirstAndTheRestInOrder() {
        queue.submit(step(1), false);
        queue.submit(step(2), false);
        queue.submit(step(3), true);

        turns.forEach(Runnable::run);

        assertThat(ran).containsExactly(3, 1, 2);
    }

    @Test
    void aFullBacklogDropsTheOldestAndServesTheNewest() {
        int count = HandshakeScheduler.MAX_WAITING + 2;
        IntStream.range(0, count).forEach(number -> queue.submit(step(number), false));
        queue.submit(step(-1), true);

        turns.forEach(Runnable::run);

        assertThat(dropped).containsExactly(0, 1);
        assertThat(ran).hasSize(count - 1).doesNotHaveDuplicates().startsWith(-1, count - 1, count - 2);
        assertThat(ran.subList(ran.size() - HandshakeScheduler.SHORT_BACKLOG, ran.size()))
                .startsWith(2)
                .isSorted();
    }

    @Test
    void aFewHandshakesAreABacklogOnceOneHasWaitedLong() {
        queue.submit(step(1), false);
        assertThat(queue.hasBacklog()).isFalse();
        clock.advance(HandshakeScheduler.SHORT_WAIT.plusMillis(1));
        queue.submit(step(2), false);
        assertThat(queue.hasBacklog()).isTrue();

        turns.forEach(Runnable::run);

        assertThat(ran).containsExactly(2, 1);
        assertThat(queue.hasBacklog()).isFalse();
    }

    @Test
    void dropsStepsOnceItsThreadsHaveStopped() {
        HandshakeScheduler stopped = new HandshakeScheduler(
                _ -> {
                    throw new RejectedExecutionException();
                },
                clock);

        stopped.submit(step(1), true);

        assertThat(dropped).containsExactly(1);
    }
}
