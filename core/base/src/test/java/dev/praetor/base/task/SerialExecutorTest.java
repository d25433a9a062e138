package dev.praetor.base.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

final class SerialExecutorTest {

    private final List<String> ran = new ArrayList<>();

    @Test
    void aNestedTaskRunsAfterItsParentEvenIfThatFails() {
        Executor serial = SerialExecutor.draining("serial_test", Runnable::run);
        serial.execute(() -> {
            serial.execute(() -> ran.add("nested"));
            ran.add("parent");
            throw new IllegalStateException("expected by the test");
        });
        serial.execute(() -> ran.add("later"));
        assertThat(ran).containsExactly("parent", "nested", "later");
    }

    @Test
    void aFairExecutorLetsOtherWorkRunBetweenItsTasks() {
        Queue<Runnable> pool = new ArrayDeque<>();
        Executor serial = SerialExecutor.fair("serial_test", pool::add);
        serial.execute(() -> ran.add("first"));
        serial.execute(() -> ran.add("second"));
        pool.add(() -> ran.add("other"));
        while (!pool.isEmpty()) {
            pool.remove().run();
        }
        assertThat(ran).containsExactly("first", "other", "second");
    }
}
