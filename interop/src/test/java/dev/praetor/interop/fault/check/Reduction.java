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

    private final Linearizability<S, I, O> evaluate;
    private final long deadlineNanos = System.nanoTime() + LIMIT_NANOS;
    private List<Operation<I, O>> operations;

    Reduction(Linearizability<S, I, O> evaluate, List<Operation<I, O>> operations) {
        this.evaluate = evaluate;
        this.operations = operations;
    }

    List<Operation<I, O>> run() {
        truncateAtFirstViolation();
        inChunks(operation -> evaluate.model().idle(operation.input(), operation.output()), this::without);
        inChunks(operation -> !evaluate.model().idle(operation.input(), operation.output()), this::withoutResponses);
        return operations.stream()
                .sorted(Comparator.comparingLong(Operation::callNanos))
                .toList();
    }

    /**
     * Tries a change on progressively smaller chunks of operations (Zeller and Hildebrandt, "Simplifying and isolating
     * failure-inducing input", 2002).
     */
    private void inChunks(
            Predicate<Operation<I, O>> concerned, Function<Set<Operation<I, O>>, List<Operation<I, O>>> change) {
        List<Operation<I, O>> all = operations.stream().filter(concerned).toList();
        for (int size = Math.max(1, all.size()); size >= 1; size /= 2) {
            for (int from = 0; from < all.size(); from += size) {
                Set<Operation<I, O>> chunk = Collections.newSetFromMap(new IdentityHashMap<>());
                chunk.addAll(all.subList(from, Math.min(all.size(), from + size)));
                List<Operation<I, O>> smaller = change.apply(chunk);
                if (System.nanoTime() < deadlineNanos && evaluate.quicklyBroken(smaller)) {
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
        int whole = -1;
        int broken = returns.size() - 1;
        while (whole + 1 < broken) {
            int middle = (whole + broken) >>> 1;
            if (evaluate.quicklyBroken(until(returns.get(middle)))) {
                broken = middle;
            } else {
                whole = middle;
            }
        }
        if (broken >= 0) {
            operations = until(returns.get(broken));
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
                            needed.stream().anyMatch(other -> evaluate.model().concerns(other, operation.input())))
                    .toList();
            grown = needed.addAll(more);
        }
        return changed.stream().filter(needed::contains).toList();
    }
}
