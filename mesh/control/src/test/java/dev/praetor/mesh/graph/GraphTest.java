package dev.praetor.mesh.graph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.build.Seed;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Evaluator;
import dev.praetor.envoy.resource.Key;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import dev.praetor.envoy.type.Meter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class GraphTest {

    private static final long SEED = Seed.VALUE;
    private static final int INPUTS = 8;

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final Map<Key<?>, Result<Integer>> values = new HashMap<>();
    private final Map<Key<?>, Consumer<Result<Integer>>> watched = new HashMap<>();
    private final List<Key<?>> computed = new ArrayList<>();
    private final List<Key<?>> started = new ArrayList<>();

    private final Graph graph = new Graph(
            tasks::add,
            new Inputs() {
                @Override
                @SuppressWarnings("unchecked") // All inputs are integers.
                public <T> Watch watch(Key<T> key, Consumer<Result<T>> sink) {
                    Consumer<Result<Integer>> typed = result -> sink.accept((Result<T>) result);
                    assertThat(watched.put(key, typed))
                            .as("earlier watch of %s", key)
                            .isNull();
                    started.add(key);
                    typed.accept(values.getOrDefault(key, Result.waitingFor(key)));
                    return () -> watched.remove(key);
                }
            },
            new GraphMemory(new ManualTimers(new ManualClock())));

    private record Cell(int number) implements Key<Integer> {}

    /** Reads lower formulas and cells. Which ones depends on the values read so far. */
    private record Formula(long seed, int level, Consumer<Key<?>> onCompute) implements Derived<Integer> {

        @Override
        public Integer compute(Reader reader) {
            onCompute.accept(this);
            Random random = new Random(seed * 31 + level * 1_000_003L);
            int sum = 0;
            for (int reads = 1 + random.nextInt(4); reads > 0; reads--) {
                int choice = random.nextInt(INPUTS) + sum;
                Key<Integer> key = level == 0 || random.nextInt(4) == 0
                        ? new Cell(choice % INPUTS)
                        : new Formula(choice % 6, random.nextInt(level), onCompute);
                boolean optional = random.nextBoolean();
                try {
                    sum += reader.get(key);
                } catch (UnavailableException e) {
                    if (!optional) {
                        throw e;
                    }
                    sum += e.waiting() ? 1 : 2;
                }
            }
            return sum % 3;
        }
    }

    private Derived<Integer> derived(Function<Reader, Integer> function) {
        return new Derived<>() {
            @Override
            public Integer compute(Reader reader) {
                computed.add(this);
                return function.apply(reader);
            }
        };
    }

    private void set(int cell, Result<Integer> result) {
        values.put(new Cell(cell), result);
        watched.getOrDefault(new Cell(cell), _ -> {}).accept(result);
    }

    private void run() {
        computed.clear();
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    @Test
    void equalsAFreshEvaluationAfterRandomChanges() {
        Random random = new Random(SEED);
        Consumer<Key<?>> onCompute = computed::add;
        Map<Formula, Watch> observed = new HashMap<>();
        Map<Formula, Result<Integer>> delivered = new HashMap<>();
        for (int round = 0; round < 3000; round++) {
            for (int changes = random.nextInt(4); changes >= 0; changes--) {
                int cell = random.nextInt(INPUTS);
                Formula formula = new Formula(random.nextInt(6), 2 + random.nextInt(3), onCompute);
                switch (random.nextInt(12)) {
                    case 0 -> set(cell, Result.waitingFor(new Cell(cell)));
                    case 1 -> set(cell, Result.failed("cell " + cell));
                    case 2, 3, 4 ->
                        Optional.ofNullable(observed.remove(formula)).ifPresent(watch -> {
                            watch.close();
                            delivered.remove(formula);
                        });
                    case 5 ->
                        observed.computeIfAbsent(
                                formula, _ -> graph.observe(formula, result -> delivered.put(formula, result)));
                    default -> set(cell, Result.of(random.nextInt(3)));
                }
            }
            run();
            assertThat(computed).as("seed %d, round %d", SEED, round).doesNotHaveDuplicates();

            computed.clear();
            Set<Key<?>> needed = new HashSet<>();
            Evaluator fresh = new Evaluator(key -> {
                needed.add(key);
                return values.getOrDefault(key, Result.waitingFor(key)).get();
            });
            Map<Formula, Result<Integer>> expected = new HashMap<>();
            observed.keySet().forEach(formula -> expected.put(formula, evaluate(fresh, formula)));
            assertThat(delivered).as("seed %d, round %d", SEED, round).isEqualTo(expected);
            assertThat(watched.keySet()).isEqualTo(needed);
            assertThat(graph.size()).isEqualTo(needed.size() + computed.size());
        }
    }

    @Test
    void equalsAFreshEvaluationWhenInputsChangeDuringPauses() {
        Random random = new Random(SEED);
        Consumer<Key<?>> work = _ -> {
            Meter.charge(3 << 20);
            Message.of("id", "retained").encode("envoy.config.core.v3.Node");
        };
        Map<Formula, Result<Integer>> delivered = new HashMap<>();
        for (int seed = 0; seed < 6; seed++) {
            Formula formula = new Formula(seed, 4, work);
            graph.observe(formula, result -> delivered.put(formula, result));
        }
        for (int round = 0; round < 300; round++) {
            for (int change = 0; change < 4; change++) {
                set(random.nextInt(INPUTS), Result.of(random.nextInt(3)));
                Optional.ofNullable(tasks.poll()).ifPresent(Runnable::run);
            }
            run();
            Evaluator fresh = new Evaluator(
                    key -> values.getOrDefault(key, Result.waitingFor(key)).get());
            assertThat(delivered)
                    .as("seed %d, round %d", SEED, round)
                    .hasSize(6)
                    .allSatisfy((formula, result) -> assertThat(result).isEqualTo(evaluate(fresh, formula)));
        }
    }

    private static Result<Integer> evaluate(Evaluator evaluator, Key<Integer> key) {
        try {
            return Result.of(evaluator.get(key));
        } catch (UnavailableException e) {
            return new Result.Unavailable<>(e);
        }
    }

    @Test
    void anEqualValueEndsTheWork() {
        Derived<Integer> parity = derived(reader -> reader.get(new Cell(0)) % 2);
        Derived<Integer> top = derived(reader -> reader.get(parity) + 10);
        List<Integer> seen = new ArrayList<>();
        set(0, Result.of(1));
        graph.observe(top, result -> seen.add(result.get()));
        run();

        set(0, Result.of(3));
        run();

        assertThat(computed).containsExactly(parity);
        assertThat(seen).containsExactly(11);
    }

    @Test
    void anInputThatMovesBetweenReadersIsNotFetchedAgain() {
        Derived<Integer> first = derived(reader -> reader.get(new Cell(0)) == 0 ? reader.get(new Cell(1)) : 0);
        Derived<Integer> second = derived(reader -> reader.get(new Cell(0)) == 1 ? reader.get(new Cell(1)) : 0);
        set(0, Result.of(0));
        graph.observe(derived(reader -> reader.get(first) + reader.get(second)), _ -> {});
        run();

        set(0, Result.of(1));
        run();

        assertThat(started).containsExactly(new Cell(0), new Cell(1));
    }

    @Test
    void aBugFailsOnlyItsValueUntilItsInputChanges() {
        List<Result<Integer>> seen = new ArrayList<>();
        set(0, Result.of(0));
        graph.observe(derived(reader -> 6 / reader.get(new Cell(0))), seen::add);
        run();
        set(0, Result.of(2));
        run();

        assertThat(seen)
                .containsExactly(
                        Result.failed("internal error: java.lang.ArithmeticException: / by zero"), Result.of(3));
    }

    @Test
    void aValueThatDoesNotFitIsComputedOnceAnotherGraphReleasesMemory() {
        GraphMemory memory = new GraphMemory(100_000, new ManualTimers(new ManualClock()));
        Inputs none = new Inputs() {
            @Override
            public <T> Watch watch(Key<T> key, Consumer<Result<T>> sink) {
                return Watch.NONE;
            }
        };
        Graph second = new Graph(tasks::add, none, memory);
        Map<Integer, Result<Integer>> results = new HashMap<>();
        Watch first = new Graph(tasks::add, none, memory).observe(message(70_000), _ -> {});
        List.of(20_000, 10_000).forEach(size -> second.observe(message(size), result -> results.put(size, result)));
        run();
        assertThat(results).isEqualTo(Map.of(20_000, Result.failed(memory.error()), 10_000, Result.of(10_000)));

        first.close();
        run();
        assertThat(results).containsEntry(20_000, Result.of(20_000));
    }

    private Derived<Integer> message(int size) {
        return derived(_ -> Message.of("name", "x".repeat(size)).string("name").length());
    }

    /** Retains nothing. */
    private record Costly(long bytes) implements Derived<String> {

        @Override
        public String compute(Reader reader) {
            for (long left = bytes; left > 0; left -= 1 << 20) {
                Meter.charge(Math.min(left, 1 << 20));
            }
            return "built";
        }
    }

    /** Reads the values whose bits are set in cell 0. */
    private record Outcomes(List<Long> costs) implements Derived<String> {

        @Override
        public String compute(Reader reader) {
            List<String> outcomes = new ArrayList<>();
            for (int bit = 0; bit < costs.size(); bit++) {
                try {
                    if ((reader.get(new Cell(0)) >> bit & 1) == 1) {
                        outcomes.add(reader.get(new Costly(costs.get(bit))));
                    }
                } catch (UnavailableException e) {
                    outcomes.add(e.getMessage().startsWith("skipped") ? "skipped" : "failed");
                }
            }
            return String.join(" ", outcomes);
        }
    }

    private List<String> observeCosts(Long... costs) {
        List<String> seen = new ArrayList<>();
        graph.observe(new Outcomes(List.of(costs)), result -> seen.add(result.get()));
        return seen;
    }

    @Test
    void theAllowanceSpansRefreshesAndIsRefunded() {
        List<String> seen = observeCosts(Meter.LIMIT, Meter.LIMIT - 1, Meter.LIMIT + 2, 1L << 20, 1L);
        for (int bits : List.of(0b111, 0b11111)) {
            set(0, Result.of(bits));
            run();
        }
        assertThat(seen).containsExactly("built built failed", "built built failed skipped built");

        set(0, Result.of(0b11110));
        run();
        assertThat(seen).endsWith("built failed built built");
    }

    @Test
    void anotherObserverPaysForASharedValueThatWasSkipped() {
        set(0, Result.of(-1));
        List<String> first = observeCosts(Meter.LIMIT, Meter.LIMIT - 1, Meter.LIMIT + 2, 1L << 20);
        run();
        List<String> second = observeCosts(1L << 20);
        run();

        assertThat(first).startsWith("built built failed skipped");
        assertThat(second).endsWith("built");
    }

    @Test
    void aLongRefreshLetsOtherChangesPass() {
        set(0, Result.of(-1));
        List<String> seen = observeCosts(20L << 20, 21L << 20, 22L << 20);
        tasks.remove().run();
        set(1, Result.of(7));
        graph.observe(derived(reader -> reader.get(new Cell(1))), result -> seen.add("other " + result.get()));
        run();

        assertThat(seen).containsExactly("other 7", "built built built");
        assertThat(started).containsExactly(new Cell(0), new Cell(1));
    }

    @Test
    void anInputBeyondTheAllowanceIsWatchedOnceAnotherObserverNeedsIt() {
        int covered = (int) (3 * Meter.LIMIT / Graph.INPUT_WORK) + 1;
        IntStream.rangeClosed(0, covered).forEach(cell -> set(cell, Result.of(1)));
        List<Result<Integer>> seen = new ArrayList<>();
        graph.observe(
                derived(reader -> IntStream.rangeClosed(0, covered)
                        .map(cell -> reader.get(new Cell(cell)))
                        .sum()),
                seen::add);
        run();
        assertThat(started.size()).isEqualTo(covered);

        graph.observe(derived(reader -> reader.get(new Cell(covered))), _ -> {});
        run();
        assertThat(seen).hasSize(2).last().isEqualTo(Result.of(covered + 1));
    }
}
