package dev.praetor.interop.fault.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks whether a history is linearizable, that is, whether every operation could have taken effect atomically between
 * its call and its response. Each part of the state is checked separately, with a time limit. Thread-safe.
 *
 * @param model the sequential specification
 * @param limit the time limit per part
 */
public record Linearizability<S, I, O>(Model<S, I, O> model, Duration limit) {

    private static final long MAX_STATES = 2_000_000;

    /** The time limit for searches that only shrink a counterexample. */
    private static final Duration QUICK = Duration.ofMillis(500);

    private static final long QUICK_STATES = 20_000;

    /** Checks a history and returns verdicts only for the parts that are not linearizable or are undecided. */
    public List<Verdict<I, O>> check(List<Operation<I, O>> history) {
        Linearizability<S, I, O> checker = new Linearizability<>(model.withHistory(history), limit);
        List<Verdict<I, O>> verdicts = new ArrayList<>();
        parts(history).forEach((part, operations) -> {
            Verdict<I, O> verdict = checker.checkPart(part, operations);
            if (!(verdict instanceof Verdict.Linearizable)) {
                verdicts.add(verdict);
            }
        });
        return verdicts;
    }

    private Map<Object, List<Operation<I, O>>> parts(List<Operation<I, O>> history) {
        Map<Object, List<Operation<I, O>>> parts = new LinkedHashMap<>();
        for (Operation<I, O> operation : history) {
            parts.computeIfAbsent(model.part(operation.input()), _ -> new ArrayList<>())
                    .add(operation);
        }
        return parts;
    }

    /** Returns the number of parts in a history. */
    public int count(List<Operation<I, O>> history) {
        return parts(history).size();
    }

    private Verdict<I, O> checkPart(Object part, List<Operation<I, O>> operations) {
        Search<S, I, O> search = search(operations, limit, MAX_STATES);
        return switch (search.run()) {
            case FOUND -> new Verdict.Linearizable<>();
            case GIVEN_UP -> new Verdict.Undecided<>(part, operations.size(), search.states());
            case NONE -> {
                List<Operation<I, O>> counterexample = new Reduction<>(this, operations).run();
                Search<S, I, O> last = search(counterexample, QUICK, QUICK_STATES);
                last.run();
                yield new Verdict.Violation<>(part, counterexample, last.longest());
            }
        };
    }

    private Search<S, I, O> search(List<Operation<I, O>> operations, Duration time, long states) {
        return new Search<>(model, operations, System.nanoTime() + time.toNanos(), states);
    }

    /** Returns whether a short search proves that no valid order exists. Returns false if the search gives up. */
    boolean quickSearchFindsViolation(List<Operation<I, O>> operations) {
        return search(operations, QUICK, QUICK_STATES).run() == Search.End.NONE;
    }
}
