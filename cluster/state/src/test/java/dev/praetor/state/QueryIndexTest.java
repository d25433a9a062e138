package dev.praetor.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.SeedSource;
import dev.praetor.state.command.Command;
import dev.praetor.state.interest.InterestIndex;
import dev.praetor.state.interest.Query;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.table.Interest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * Checks the index and wake-up guarantees of ARCHITECTURE.md sections 3 and 4, for every query over random commands.
 */
@Tag("slow")
class QueryIndexTest {

    @ParameterizedTest
    @SeedSource(count = 4)
    void indexesAreMonotonicAndNoChangeGoesUnnoticed(long seed) {
        RandomCommands commands = new RandomCommands(seed);
        StateMachine machine = new StateMachine();
        List<Query<?>> queries = AllQueries.list();
        InterestIndex<Query<?>> interests = new InterestIndex<>();
        Map<Query<?>, Interest> registered = new HashMap<>();
        List<Indexed<?>> responses = new ArrayList<>();
        for (Query<?> query : queries) {
            Interest interest = interestOn(machine.snapshot(), query);
            interests.add(interest, query);
            registered.put(query, interest);
            responses.add(query.run(machine.snapshot()));
        }
        int changed = 0;
        for (long index = 1; index <= 1_200; index++) {
            Command command = commands.next(index);
            Applied applied = machine.apply(index, command);
            Set<Query<?>> touched = interests.touchedBy(applied.changes());
            StateSnapshot snapshot = machine.snapshot();
            for (int position = 0; position < queries.size(); position++) {
                Query<?> query = queries.get(position);
                Indexed<?> before = responses.get(position);
                Indexed<?> after = query.run(snapshot);
                Supplier<String> description = describe(seed, index, command, query);
                assertThat(after.index()).as(description).isBetween(before.index(), index);
                boolean same = after.value() == null
                        ? before.value() == null
                        : after.value().equals(before.value());
                if (!same) {
                    changed++;
                    assertThat(after.index()).as(description).isEqualTo(index);
                    assertThat(touched).as(description).contains(query);
                }
                if (after.index() != before.index()
                        && !touched.contains(query)
                        && after.index() != query.sharedIndex(snapshot)) {
                    assertThat(command.type()).as(description).isEqualTo(MessageType.TOMBSTONE);
                }
                responses.set(position, after);
            }
            for (Query<?> query : touched) {
                Interest next = interestOn(snapshot, query);
                interests.replace(registered.put(query, next), next, query);
            }
        }
        assertThat(changed).isGreaterThan(1_000);
        registered.forEach((query, interest) -> interests.remove(interest, query));
        assertThat(interests.all()).isEmpty();
    }

    /** Printing a command takes longer than running a query, so it is done only for a failure. */
    private static Supplier<String> describe(long seed, long index, Command command, Query<?> query) {
        return () -> "seed " + seed + " index " + index + " " + command + " " + query;
    }

    private static <T> Interest interestOn(StateSnapshot snapshot, Query<T> query) {
        return Objects.requireNonNullElseGet(
                query.interestOf(query.run(snapshot).value()), query::interest);
    }
}
