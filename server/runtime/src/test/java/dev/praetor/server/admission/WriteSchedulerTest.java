package dev.praetor.server.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.precondition.Fact;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WriteSchedulerTest {

    private final WriteScheduler scheduler = new WriteScheduler(new StateMachine()::snapshot, Runnable::run, 150_000);
    private final List<WriteScheduler.Write> started = new ArrayList<>();

    private boolean submit(String... names) {
        List<Fact> facts =
                Stream.of(names).map(name -> Fact.entry("kind", name)).toList();
        return scheduler.submit(new WriteScheduler.Write(new byte[100_000], _ -> facts, () -> facts, started::add));
    }

    @Test
    void aFullQueueRejectsOnlyWritesThatMustWait() {
        assertThat(List.of(submit("a"), submit("a"), submit("a"), submit("a", "b")))
                .containsExactly(true, true, true, false);
        assertThat(started).hasSize(1);

        assertThat(submit("b")).isTrue();
        assertThat(started).hasSize(2);

        scheduler.finish(started.getFirst());
        assertThat(started).hasSize(3);
        assertThat(List.of(submit("a"), submit("a"))).containsExactly(true, false);
    }
}
