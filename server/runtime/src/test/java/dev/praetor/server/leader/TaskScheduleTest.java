package dev.praetor.server.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

final class TaskScheduleTest {

    @Test
    void cancelDiscardsStepsAndCallbacksThatAreAlreadyOnTheirWay() {
        List<Runnable> queued = new ArrayList<>();
        List<String> ran = new ArrayList<>();
        Timers immediate = (_, task) -> {
            task.run();
            return () -> {};
        };
        TaskSchedule schedule = new TaskSchedule(immediate, queued::add);
        schedule.after(Duration.ZERO, () -> ran.add("old step"));
        Executor old = schedule.callbacks();

        schedule.cancel();
        schedule.after(Duration.ZERO, () -> ran.add("new step"));
        old.execute(() -> ran.add("old callback"));
        schedule.callbacks().execute(() -> ran.add("new callback"));
        queued.forEach(Runnable::run);

        assertThat(ran).containsExactly("new step", "new callback");
    }
}
