package dev.praetor.server.peering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StreamExecutorTest {

    private final Queue<Runnable> leader = new ArrayDeque<>();
    private final StreamExecutor executor = new StreamExecutor(leader::add);
    private final List<String> ran = new ArrayList<>();

    @Test
    void aDeferredTaskWakesNoThreadAndRunsBeforeTheNextTask() {
        executor.defer(() -> ran.add("deferred"));
        assertThat(leader).isEmpty();

        executor.execute(() -> ran.add("first"));
        executor.execute(() -> ran.add("second"));
        leader.remove().run();

        assertThat(ran).containsExactly("deferred", "first");
    }

    @Test
    void runningATaskHereFirstRunsTheEarlierOnesOnce() {
        executor.execute(() -> ran.add("earlier"));
        executor.executeHere(() -> ran.add("here"));
        assertThat(ran).containsExactly("earlier", "here");

        leader.remove().run();
        assertThat(ran).containsExactly("earlier", "here");
    }

    @Test
    void anIdleExecutorRunsATaskHereButNeverTheTasksOfOthers() {
        executor.executeHereIfIdle(() -> ran.add("here"));
        assertThat(leader).isEmpty();

        executor.defer(() -> ran.add("deferred"));
        executor.executeHereIfIdle(() -> ran.add("queued"));
        assertThat(ran).containsExactly("here");

        leader.remove().run();
        assertThat(ran).containsExactly("here", "deferred", "queued");
    }

    @Test
    void tasksNeverNest() {
        executor.executeHere(() -> {
            executor.executeHereIfIdle(() -> ran.add("first"));
            executor.executeHere(() -> ran.add("second"));
            ran.add("outer");
        });
        leader.forEach(Runnable::run);

        assertThat(ran).containsExactly("outer", "first", "second");
    }

    @Test
    void anExceptionReachesTheLeadersExecutorAndStopsNoOtherTask() {
        executor.defer(() -> {
            throw new IllegalStateException("broken");
        });
        executor.executeHere(() -> ran.add("next"));

        assertThat(ran).containsExactly("next");
        assertThatThrownBy(leader.remove()::run).hasMessage("broken");
    }

    @Test
    void concurrentTasksRunOneAtATimeInTheOrderOfEachThread() throws InterruptedException {
        int count = 20_000;
        List<Integer> unsynchronized = new ArrayList<>();
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            StreamExecutor shared = new StreamExecutor(thread);
            Thread inline = Thread.ofPlatform()
                    .start(() -> IntStream.range(0, count)
                            .forEach(number -> shared.executeHere(() -> unsynchronized.add(number))));
            IntStream.range(count, 2 * count).forEach(number -> shared.execute(() -> unsynchronized.add(number)));
            inline.join();
        }

        assertThat(unsynchronized.stream().filter(number -> number < count).toList())
                .hasSize(count)
                .isSorted();
        assertThat(unsynchronized.stream().filter(number -> number >= count).toList())
                .hasSize(count)
                .isSorted();
    }
}
