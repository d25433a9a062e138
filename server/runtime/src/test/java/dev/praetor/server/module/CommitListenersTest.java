package dev.praetor.server.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.state.machine.StateMachine;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommitListenersTest {

    @Test
    void callsListenersInOrderEvenIfOneThrows() {
        List<String> calls = new ArrayList<>();
        CommitListeners listeners = new CommitListeners();
        listeners.add("first", (_, _) -> {}, _ -> calls.add("first"));
        listeners.add("failing_listener", (_, _) -> {}, _ -> {
            throw new IllegalStateException("expected by the test");
        });
        listeners.add("last", (_, _) -> {}, _ -> calls.add("last"));

        listeners.replaced(new StateMachine().snapshot());

        assertThat(calls).containsExactly("first", "last");
    }
}
