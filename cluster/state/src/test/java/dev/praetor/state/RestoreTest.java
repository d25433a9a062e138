package dev.praetor.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.state.interest.Query;
import dev.praetor.state.machine.StateMachine;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A user restore never moves an index backward (ARCHITECTURE.md section 3). */
class RestoreTest {

    @ParameterizedTest
    @CsvSource({"300, 100", "100, 300", "200, 0"})
    void noIndexGoesBackward(int before, int restored) {
        long seed = Seed.VALUE + before;
        StateMachine source = new StateMachine();
        apply(new RandomCommands(seed + 100), source, 1, restored);
        StateMachine machine = new StateMachine();
        RandomCommands commands = new RandomCommands(seed);
        apply(commands, machine, 1, before);
        List<Query<?>> queries = AllQueries.list();
        List<Long> indexes = new ArrayList<>();
        for (Query<?> query : queries) {
            indexes.add(query.run(machine.snapshot()).index());
        }
        StateSnapshot content = source.snapshot();
        machine.replace(before + 1, content, false);
        assertThat(machine.snapshot().index()).isGreaterThan(Math.max(before, restored));
        for (int position = 0; position < queries.size(); position++) {
            Indexed<?> response = queries.get(position).run(machine.snapshot());
            assertThat(response.index())
                    .isGreaterThan(indexes.get(position))
                    .isLessThanOrEqualTo(machine.snapshot().index());
            Object expected = queries.get(position).run(content).value();
            if (expected == null) {
                assertThat((Object) response.value()).isNull();
            } else {
                assertThat((Object) response.value()).isEqualTo(expected);
            }
            indexes.set(position, response.index());
        }
        for (long raftIndex = before + 2L; raftIndex < before + 200; raftIndex++) {
            machine.apply(raftIndex, commands.next(raftIndex));
            for (int position = 0; position < queries.size(); position++) {
                long index = queries.get(position).run(machine.snapshot()).index();
                assertThat(index).isBetween(indexes.get(position), machine.clientIndex(raftIndex));
                indexes.set(position, index);
            }
        }
    }

    private static void apply(RandomCommands commands, StateMachine machine, long from, long to) {
        for (long index = from; index <= to; index++) {
            machine.apply(index, commands.next(index));
        }
    }
}
