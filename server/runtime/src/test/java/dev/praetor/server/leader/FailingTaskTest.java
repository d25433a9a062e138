package dev.praetor.server.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.consensus.Leadership;
import dev.praetor.server.RunToCompletion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** A leader task that throws is counted and restarted, and the others keep running. */
final class FailingTaskTest {

    private final ManualTimers timers = new ManualTimers(new ManualClock());
    private final LeaderTasks tasks = new LeaderTasks(new RunToCompletion(), timers, id -> id, _ -> true);

    private static final class FakeTask implements LeaderTask {

        final Executor executor;
        final List<String> calls = new ArrayList<>();
        boolean broken;

        FakeTask(Executor executor) {
            this.executor = executor;
        }

        void call(String name) {
            calls.add(name);
            if (broken) {
                throw new IllegalStateException("expected by the test");
            }
        }

        @Override
        public void start(long term) {
            call("start " + term);
        }

        @Override
        public void stop() {
            call("stop");
        }
    }

    @Test
    void retriesAFailingStartWithBackoffWhileTheOthersRun() {
        FakeTask failing = tasks.add("failing_start", FakeTask::new);
        FakeTask healthy = tasks.add("healthy", FakeTask::new);
        failing.broken = true;

        tasks.leadership(new Leadership(7, "self", true));
        assertThat(healthy.calls).containsExactly("start 7");
        assertThat(Tasks.failures()).containsEntry("failing_start", 1L);

        timers.advance(Duration.ofSeconds(2));
        assertThat(failing.calls).containsExactly("start 7", "stop", "start 7");

        failing.broken = false;
        timers.advance(Duration.ofHours(1));
        assertThat(failing.calls).containsExactly("start 7", "stop", "start 7", "stop", "start 7");
        assertThat(healthy.calls).containsExactly("start 7");
    }

    @Test
    void restartsALeaderTaskOnceWhenItsWorkThrows() {
        FakeTask task = tasks.add("failing_task", FakeTask::new);
        tasks.leadership(new Leadership(7, "self", true));

        for (int count = 0; count < 3; count++) {
            task.executor.execute(() -> {
                throw new StackOverflowError();
            });
        }
        timers.advance(Duration.ofHours(1));

        assertThat(task.calls).containsExactly("start 7", "stop", "start 7");
        assertThat(Tasks.failures()).containsEntry("failing_task", 3L);
    }

    @Test
    void stopsAllTasksAndRetriesWhenLeadershipIsLost() {
        FakeTask healthy = tasks.add("healthy", FakeTask::new);
        FakeTask failing = tasks.add("failing_stop", FakeTask::new);
        failing.broken = true;
        tasks.leadership(new Leadership(7, "self", true));

        tasks.leadership(new Leadership(8, "other", false));
        timers.advance(Duration.ofHours(1));

        assertThat(healthy.calls).containsExactly("start 7", "stop");
        assertThat(failing.calls).containsExactly("start 7", "stop");
    }
}
