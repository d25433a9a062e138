package dev.praetor.interop.growth;

import dev.praetor.interop.growth.RequestBuilder.Dimension;
import dev.praetor.interop.growth.Scenarios.Scenario;
import dev.praetor.interop.growth.Scenarios.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A scenario with up to two dimensions grown by a factor. */
record GrowthCase(Scenario scenario, List<String> grown, int factor) {

    /** Returns every dimension and every pair of dimensions of a scenario. */
    static Stream<GrowthCase> all(Scenario scenario) {
        return of(scenario, _ -> true, (_, _) -> true);
    }

    /**
     * Returns the cases that are most likely to multiply: the pairs that a scenario sets, unless both are names. It adds
     * each other dimension alone, in the first scenario that has it.
     */
    static List<GrowthCase> core(List<Scenario> scenarios) {
        Set<String> seen = new HashSet<>();
        return scenarios.stream()
                .flatMap(scenario -> of(
                        scenario,
                        single -> seen.add(single.path()) || single.explicit(),
                        (first, second) ->
                                first.explicit() && second.explicit() && (first.collection() || second.collection())))
                .toList();
    }

    /** Returns each list and map that a scenario sets, alone and at its largest, in the first scenario that sets it. */
    static Stream<GrowthCase> collections(List<Scenario> scenarios) {
        Set<String> seen = new HashSet<>();
        return scenarios.stream()
                .flatMap(scenario -> of(
                        scenario,
                        single -> single.explicit() && single.collection() && seen.add(single.path()),
                        (_, _) -> false))
                .filter(growth -> growth.factor() == 100);
    }

    private static Stream<GrowthCase> of(
            Scenario scenario, Predicate<Dimension> singles, BiPredicate<Dimension, Dimension> pairs) {
        List<Dimension> dimensions = scenario.dimensions();
        List<List<String>> selected = new ArrayList<>();
        for (int position = 0; position < dimensions.size(); position++) {
            Dimension last = dimensions.get(position);
            if (singles.test(last)) {
                selected.add(List.of(last.path()));
            }
            dimensions.subList(0, position).stream()
                    .filter(first -> pairs.test(first, last))
                    .forEach(first -> selected.add(List.of(first.path(), last.path())));
        }
        return selected.stream()
                .flatMap(grown -> Stream.of(new GrowthCase(scenario, grown, 10), new GrowthCase(scenario, grown, 100)));
    }

    boolean affects(Step step) {
        return grown.stream()
                .anyMatch(path -> path.startsWith(step.call() + ".")
                        || step.template().toString().contains(path));
    }

    @Override
    public String toString() {
        return scenario.name() + " " + String.join(" and ", grown) + " x" + factor;
    }
}
