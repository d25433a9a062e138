package dev.praetor.bench.sweep;

import java.util.List;
import java.util.Set;

/**
 * An operation that the sweep measures.
 *
 * @param smallCalls the number of measured calls with the small data set
 * @param largeCalls the same with the large one
 */
record Row(String name, int smallCalls, int largeCalls, Set<Flag> flags, List<Step> steps) {

    enum Flag {
        /** Consul lacks the feature. */
        PRAETOR_ONLY,
        /** The programs' responses may differ in size. */
        SIZES_DIFFER,
        /** The wall time is reported too. */
        WALL_TIME
    }

    List<Step> steps(Step.Phase phase) {
        return steps.stream().filter(step -> step.phase() == phase).toList();
    }

    boolean runsCommand() {
        return steps(Step.Phase.MEASURED).stream().anyMatch(step -> step.verb() == Step.Verb.RUN);
    }
}
