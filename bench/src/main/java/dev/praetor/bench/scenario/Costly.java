package dev.praetor.bench.scenario;

import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures an expensive request at its usual size and at ten times that size. A growth factor above ten means the cost
 * is superlinear.
 *
 * @param baseSize the smaller size
 * @param unit the unit of the size, in the plural
 * @param load how long to repeat the requests
 */
record Costly(String name, int baseSize, String unit, Load load, Subject subject) implements Scenario {

    /** Enough requests for the heap of a garbage-collected process to level off. */
    private static final Trials WARM_UP_TRIALS = new Trials(40_000, Duration.ZERO);

    /** The workload to measure. */
    @FunctionalInterface
    interface Subject {

        /**
         * Measures the workload at one size. Called twice per size.
         *
         * @param time how long to repeat requests, unless the size is the number of requests
         */
        Cost measure(Target target, int size, Duration time) throws IOException;
    }

    /** Sends requests until memory use levels off. */
    static void warmUp(Target target) throws IOException {
        WARM_UP_TRIALS.measure(target, number -> UniqueNames.request(number % 2));
    }

    /**
     * Measures each size twice. Memory comes from the first round, because the second reuses memory that the first
     * allocated. Time comes from the second round, after JIT compilation.
     */
    @Override
    public List<Measurement> run(Target target) throws IOException {
        warmUp(target);
        int large = 10 * baseSize;
        CostTable table = new CostTable(name, baseSize, large, unit);
        List<Measurement> memory = table.memory(
                subject.measure(target, baseSize, load.warmUp()), subject.measure(target, large, load.warmUp()));
        List<Measurement> results = new ArrayList<>(table.times(
                subject.measure(target, baseSize, load.time()), subject.measure(target, large, load.time())));
        results.addAll(memory);
        return results;
    }
}
