package dev.praetor.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.state.interest.InterestIndex;
import dev.praetor.state.interest.Query;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.table.Scope;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScopeTest {

    /** Every query that has a scope, moved to another scope, ignores whatever happens in the local one. */
    @Test
    void otherScopesNeverSeeLocalRows() throws ReflectiveOperationException {
        List<Query<?>> queries = new ArrayList<>();
        for (Query<?> query : AllQueries.list()) {
            RecordComponent[] components = query.getClass().getRecordComponents();
            if (components.length > 0 && components[0].getType() == Scope.class) {
                queries.add(inScope(query, Scope.ofPeer("other")));
                queries.add(inScope(query, new Scope("", "team", "")));
            }
        }
        assertThat(queries).hasSizeGreaterThan(100);
        InterestIndex<Query<?>> interests = new InterestIndex<>();
        queries.forEach(query -> interests.add(query.interest(), query));
        StateMachine machine = new StateMachine();
        StateSnapshot empty = machine.snapshot();
        RandomCommands commands = new RandomCommands(1);
        for (long index = 1; index <= 600; index++) {
            assertThat(interests.touchedBy(
                            machine.apply(index, commands.next(index)).changes()))
                    .isEmpty();
            if (index % 20 == 0) {
                for (Query<?> query : queries) {
                    assertThat(query.run(machine.snapshot()).value())
                            .as("%s", query)
                            .isEqualTo(query.run(empty).value());
                }
            }
        }
    }

    @Test
    void peerNamesAreCaseInsensitive() {
        assertThat(Scope.ofPeer("East")).isEqualTo(Scope.ofPeer("east"));
    }

    private static Query<?> inScope(Query<?> query, Scope scope) throws ReflectiveOperationException {
        RecordComponent[] components = query.getClass().getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            values[i] = i == 0 ? scope : components[i].getAccessor().invoke(query);
        }
        return query.getClass().getConstructor(types).newInstance(values);
    }
}
