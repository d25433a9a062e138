package dev.praetor.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.state.command.Command;
import dev.praetor.state.machine.StateMachine;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangeSetTest {

    @Test
    void mergedBatchKeepsEachCommandWithItsClientIndex() {
        StateMachine machine = new StateMachine(1_000);
        RandomCommands commands = new RandomCommands(1);
        List<ChangeSet> batch = new ArrayList<>();
        List<CommandChanges> expected = new ArrayList<>();
        for (long index = 1; index <= 100; index++) {
            Command command = commands.next(index);
            ChangeSet changes = machine.apply(index, command).changes();
            batch.add(changes);
            if (!changes.isEmpty()) {
                expected.add(new CommandChanges(1_000 + index, command, changes.changes()));
            }
        }
        ChangeSet merged = ChangeSet.merged(batch);
        assertThat(expected).hasSizeBetween(2, 99);
        assertThat(merged.commands()).isEqualTo(expected);
        assertThat(merged.changes())
                .isEqualTo(expected.stream()
                        .flatMap(command -> command.changes().stream())
                        .toList());
    }
}
