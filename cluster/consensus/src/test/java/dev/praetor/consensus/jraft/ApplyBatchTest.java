package dev.praetor.consensus.jraft;

import static dev.praetor.consensus.Commands.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.state.machine.StateMachine;
import org.junit.jupiter.api.Test;

final class ApplyBatchTest {
    @Test
    void smallCommandsFillABatchWithTheRowsTheyReplace() {
        StateMachine machine = new StateMachine();
        for (int key = 1; key <= 9; key++) {
            machine.apply(key, set("k" + key, "x".repeat(500_000)));
        }
        ApplyBatch batch = new ApplyBatch();
        for (int key = 1; key <= 9; key++) {
            assertThat(batch.isFull()).isFalse();
            batch.add(100, machine.apply(10L + key, set("k" + key, "y")).changes());
        }
        assertThat(batch.isFull()).isTrue();
        batch.complete();
        assertThat(batch.isFull()).isFalse();
    }
}
