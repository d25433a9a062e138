package dev.praetor.state.precondition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.RandomCommands;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.kv.KeyTables;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Compares the declared effects of random commands with what they really change. */
class EffectsTest {

    @Test
    void commandContradictsEveryFactThatItChanges() {
        RandomCommands commands = new RandomCommands(Seed.VALUE);
        StateMachine machine = new StateMachine();
        Deque<Precondition> recent = new ArrayDeque<>();
        int changed = 0;
        for (int index = 1; index <= 3_000; index++) {
            Command command = commands.next(index);
            StateSnapshot before = machine.snapshot();
            ChangeSet changes = machine.apply(index, command).changes();
            for (Precondition precondition : recent) {
                if (!precondition
                        .reliesOn()
                        .apply(before)
                        .equals(precondition.reliesOn().apply(machine.snapshot()))) {
                    assertContradicts(command, precondition, before);
                    changed++;
                }
            }
            changes.forEach(
                    KeyTables.KEYS,
                    change -> assertContradicts(
                            command,
                            Precondition.onKeys(new NameFilter(change.row().key(), false)),
                            before));
            changes.forEach(KeyTables.KEYS, change -> {
                if (!holder(change.before()).equals(holder(change.after()))) {
                    assertContradicts(
                            command, Precondition.onHolders(List.of(change.row().key()), command), before);
                }
            });
            changes.forEach(
                    ConfigTables.ENTRIES,
                    change -> assertContradicts(
                            command,
                            Precondition.onEntry(
                                    change.row().kind(), change.row().name()),
                            before));
            if (Set.of(MessageType.REGISTER, MessageType.DEREGISTER, MessageType.TXN)
                    .contains(command.type())) {
                recent.addFirst(Precondition.onCatalog(command));
            }
            if (recent.size() > 10) {
                recent.removeLast();
            }
        }
        assertThat(changed).isPositive();
    }

    private static String holder(@Nullable DirEntry entry) {
        return entry == null ? "" : entry.session();
    }

    private static void assertContradicts(Command command, Precondition precondition, StateSnapshot state) {
        List<Fact> facts = new ArrayList<>(precondition.reliesOn().apply(state));
        facts.add(Fact.EVERYTHING);
        assertThat(Effects.of(command))
                .as(() -> command + " changes one of " + facts)
                .anyMatch(effect -> facts.stream().anyMatch(effect::contradicts));
    }
}
