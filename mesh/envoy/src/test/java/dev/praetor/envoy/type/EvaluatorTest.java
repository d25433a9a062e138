package dev.praetor.envoy.type;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Evaluator;
import dev.praetor.envoy.resource.Key;
import dev.praetor.envoy.resource.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EvaluatorTest {
    private record Source(int id) implements Key<Integer> {}

    private final List<Integer> computed = new ArrayList<>();

    /** Each instance stands for one key. */
    private final class Doubled implements Derived<Integer> {
        private final int id;
        private final Key<Integer> input;

        Doubled(int id, Key<Integer> input) {
            this.id = id;
            this.input = input;
        }

        @Override
        public Integer compute(Reader reader) {
            computed.add(id);
            return 2 * reader.get(input);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 100})
    void recomputesOnlyTheValuesThatDependOnAChangedInput(int count) {
        List<Doubled> keys = IntStream.range(0, count)
                .mapToObj(id -> new Doubled(id, new Doubled(-id, new Source(id))))
                .toList();
        Evaluator before = new Evaluator(_ -> 1);
        assertThat(keys).map(before::get).containsOnly(4);
        computed.clear();

        Evaluator after = before.with(key -> key.equals(new Source(7)) ? 2 : 1);

        assertThat(keys).filteredOn(key -> after.get(key) == 8).containsExactly(keys.get(7));
        assertThat(computed).containsExactly(-7, 7);
    }
}
