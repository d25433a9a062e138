package dev.praetor.state;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.snapshot.InternalSnapshot;
import dev.praetor.state.snapshot.StateStreamWriter;
import java.io.OutputStream;
import org.junit.jupiter.api.Test;

class DiscardedStateTest {

    @Test
    void failsInsteadOfLookingEmpty() {
        StateMachine machine = new StateMachine();
        StateSnapshot held = machine.snapshot();
        OutputStream out = OutputStream.nullOutputStream();

        machine.discard();

        assertThatThrownBy(held::staging).isInstanceOf(MemoryLimitException.class);
        assertThatThrownBy(() -> InternalSnapshot.write(held, out)).isInstanceOf(MemoryLimitException.class);
        assertThatThrownBy(() -> StateStreamWriter.write(held, out)).isInstanceOf(MemoryLimitException.class);
        // This is what a server publishes if the load fails.
        assertThatThrownBy(() -> machine.snapshot().tables()).isInstanceOf(MemoryLimitException.class);
    }
}
