package dev.praetor.base.time;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.SeedSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

class DueHeapTest {

    private final TimerLoop loop = new TimerLoop();
    private final DueHeap heap = new DueHeap();

    private WaitingTask task(long dueNanos) {
        return new WaitingTask(loop, dueNanos, () -> {});
    }

    @Test
    void anEmptyHeapHasNoFirstTask() {
        assertThat(heap.first()).isNull();
        assertThat(heap.firstDue()).isEqualTo(Long.MAX_VALUE);
        assertThat(heap.removeCancelled()).isZero();
    }

    @Test
    void doesNotRetainRemovedTasks() {
        heap.add(task(1));
        heap.removeFirst();
        assertThat(heap.first()).isNull();
        assertThat(heap.size()).isZero();
    }

    /** Compares the heap with a list, using duplicate due times. */
    @ParameterizedTest
    @SeedSource(count = 8)
    void alwaysReturnsTheEarliestTask(long seed) {
        Random random = new Random(seed);
        List<WaitingTask> oracle = new ArrayList<>();
        for (int step = 0; step < 20_000; step++) {
            int choice = random.nextInt(100);
            if (choice < 55) {
                WaitingTask added = task(random.nextInt(1000));
                heap.add(added);
                oracle.add(added);
            } else if (choice < 98 && !oracle.isEmpty()) {
                WaitingTask first = heap.first();
                assertThat(first).as("seed %d, step %d", seed, step).isNotNull();
                assertThat(oracle.remove(first)).isTrue();
                heap.removeFirst();
            } else if (choice == 98) {
                oracle.stream().filter(task -> random.nextInt(3) > 0).forEach(WaitingTask::take);
                int before = oracle.size();
                oracle.removeIf(WaitingTask::isTaken);
                assertThat(heap.removeCancelled()).isEqualTo(before - oracle.size());
            }
            long due = oracle.stream().mapToLong(task -> task.dueNanos).min().orElse(Long.MAX_VALUE);
            assertThat(heap.firstDue()).as("seed %d, step %d", seed, step).isEqualTo(due);
            assertThat(heap.size()).isEqualTo(oracle.size());
        }
        List<Long> dueTimes = new ArrayList<>();
        for (WaitingTask first = heap.first(); first != null; first = heap.first()) {
            dueTimes.add(first.dueNanos);
            heap.removeFirst();
        }
        assertThat(dueTimes).hasSize(oracle.size()).isSortedAccordingTo(Comparator.naturalOrder());
    }
}
