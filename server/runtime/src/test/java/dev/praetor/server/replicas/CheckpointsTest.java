package dev.praetor.server.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.model.replicas.Checkpoint;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.command.Command;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.snapshot.StateHasher;
import dev.praetor.state.system.SystemStateModule;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CheckpointsTest {
    private static final int ROWS = 20;
    private static final String VALUE = "x".repeat(128 << 10);

    private final ManualTimers timers = new ManualTimers(new ManualClock());
    private final Queue<Runnable> steps = new ArrayDeque<>();
    private final Checkpoints checkpoints = new Checkpoints(timers, steps::add, 1 << 20);
    private final StateMachine machine = new StateMachine();
    private long index;

    @BeforeEach
    void fill() {
        machine.observeCheckpoints(checkpoints);
        checkpoints.open();
        IntStream.range(0, ROWS).forEach(this::write);
    }

    @Test
    void hashesTheOldStateInStepsWhileWritesContinue() {
        Map<String, String> expected = StateHasher.hash(machine.snapshot(), "salt");
        HashJob job = checkpoint();
        job.start();
        for (int step = 0; step <= ROWS; step++) {
            assertThat(job.hashes()).isNull();
            assertThat(steps).as("steps without a pause").isEmpty();
            write(0);
            timers.advance(Duration.ofMillis(10));
            steps.remove().run();
        }
        assertThat(job.hashes()).isEqualTo(expected);
    }

    @Test
    void pausesRarelyWhileAnOperatorWaits() {
        HashJob job = checkpoint();
        job.start();
        job.hurry();
        timers.advance(Duration.ofMillis(10));
        steps.remove().run();
        assertThat(job.hashes()).isEqualTo(StateHasher.hash(machine.snapshot(), "salt"));
    }

    @Test
    void replayedCheckpointIsNotHashedBecauseNobodyRequestsIt() {
        HashJob job = checkpoint();
        timers.advance(HashJob.START_TIMEOUT);
        job.start();
        timers.advance(Duration.ofSeconds(1));
        assertThat(job.error()).contains("too late");
        assertThat(steps).isEmpty();
    }

    @Test
    void releasesTheStateWhenItBecomesABurden() {
        assertAborted(checkpoints::discarded, "snapshot replaced");
        assertAborted(() -> checkpoints.replaced(machine.snapshot()), "snapshot replaced");
        assertAborted(this::checkpoint, "later comparison");
        assertAborted(() -> timers.advance(HashJob.TIMEOUT), "more than 10 minutes");
        assertAborted(() -> IntStream.range(0, ROWS).forEach(this::write), "too much data");
        assertAborted(checkpoints::close, "shutting down");
    }

    private void assertAborted(Runnable event, String reason) {
        HashJob job = checkpoint();
        job.start();
        event.run();
        assertThat(job.error()).contains(reason);
    }

    private HashJob checkpoint() {
        machine.apply(++index, new Command(SystemStateModule.CHECKPOINT, new Checkpoint("c" + index, "salt")));
        return checkpoints.find("c" + index);
    }

    private void write(int key) {
        ChangeSet changes = machine.apply(++index, ReplicaClusterTest.set("key" + key, VALUE + index))
                .changes();
        checkpoints.committed(machine.snapshot(), changes);
    }
}
