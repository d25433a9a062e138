package dev.praetor.interop.fault.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Shrinks a non-linearizable history to a readable counterexample. After each step, the history is still
 * non-linearizable and could still have come from the same servers.
 *
 * <ul>
 *   <li>Truncate after the first response that rules out every order. Every prefix of a linearizable history is
 *       linearizable, so binary search finds that response.
 *   <li>Drop unneeded operations that changed nothing.
 *   <li>Remove unneeded responses from writes, and drop those writes if no remaining operation depends on them.
 * </ul>
 *
 * <p>Owned by one thread; single use.
 */
final class Reduction<S, I, O> {

    /** The total time limit. Stopping early leaves a longer but still valid counterexample. */
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Linearizability<S, I, O> checker;
    private final long deadlineNanos = System.nanoTime() + LIMIT_NANOS;
    private List<Operation<I, O>> operations;

    Reduction(Linearizability<S, I, O> checker, List<Operation<I, O>> operations) {
        this.checker = checker;
        this.operations = operations;
    }

    List<Operation<I, O>> run() {
        truncateAtFirstViolation();
        inChunks(operation -> checker.model().isReadOnly(operation.input(), operation.output()), this::without);
        inChunks(
                operation -> !checker.model().isReadOnly(operation.input(), operation.output()),
                this::withoutResponses);
        return operations.stream()
                .sorted(Comparator.comparingLong(Operation::callNanos))
                .toList();
    }

    /**
     * Tries a change on progressively smaller chunks of operations (Zeller and Hildebrandt, "Simplifying and isolating
     * failure-inducing input", 2002).
     */
    private void inChunks(
            Predicate<Operation<I, O>> filter, Function<Set<Operation<I, O>>, List<Operation<I, O>>> change) {
        List<Operation<I, O>> all = operations.stream().filter(filter).toList();
        for (int size = Math.max(1, all.size()); size >= 1; size /= 2) {
            for (int from = 0; from < all.size(); from += size) {
                Set<Operation<I, O>> chunk = Collections.newSetFromMap(new IdentityHashMap<>());
                chunk.addAll(all.subList(from, Math.min(all.size(), from + size)));
                List<Operation<I, O>> smaller = change.apply(chunk);
                if (System.nanoTime() < deadlineNanos && checker.quickSearchFindsViolation(smaller)) {
                    operations = smaller;
                }
            }
        }
    }

    private void truncateAtFirstViolation() {
        List<Long> returns = operations.stream()
                .filter(Operation::completed)
                .map(Operation::returnNanos)
                .sorted()
                .toList();
        int lastValid = -1;
        int firstInvalid = returns.size() - 1;
        while (lastValid + 1 < firstInvalid) {
            int middle = (lastValid + firstInvalid) >>> 1;
            if (checker.quickSearchFindsViolation(until(returns.get(middle)))) {
                firstInvalid = middle;
            } else {
                lastValid = middle;
            }
        }
        if (firstInvalid >= 0) {
            operations = until(returns.get(firstInvalid));
        }
    }

    /** Returns the history as it was known at the given time. */
    private List<Operation<I, O>> until(long nanos) {
        List<Operation<I, O>> known = new ArrayList<>();
        for (Operation<I, O> operation : operations) {
            if (operation.returnNanos() <= nanos) {
                known.add(operation);
            } else if (operation.callNanos() <= nanos) {
                known.add(operation.withoutResponse());
            }
        }
        return known;
    }

    private List<Operation<I, O>> without(Set<Operation<I, O>> dropped) {
        return operations.stream()
                .filter(operation -> !dropped.contains(operation))
                .toList();
    }

    private List<Operation<I, O>> withoutResponses(Set<Operation<I, O>> unanswered) {
        List<Operation<I, O>> changed = operations.stream()
                .map(operation -> unanswered.contains(operation) ? operation.withoutResponse() : operation)
                .toList();
        // Drop unanswered writes that no response depends on, directly or transitively.
        Set<Operation<I, O>> needed = Collections.newSetFromMap(new IdentityHashMap<>());
        changed.stream().filter(Operation::completed).forEach(needed::add);
        boolean grown = true;
        while (grown) {
            List<Operation<I, O>> more = changed.stream()
                    .filter(operation -> !needed.contains(operation))
                    .filter(operation ->
                            needed.stream().anyMatch(other -> checker.model().dependsOn(other, operation.input())))
                    .toList();
            grown = needed.addAll(more);
        }
        return changed.stream().filter(needed::contains).toList();
    }
}
