package dev.praetor.interop.fault.check;

import java.util.List;

/**
 * The result of checking one part of a history.
 *
 * @param <I> the request type
 * @param <O> the response type
 */
public sealed interface Verdict<I, O> {

    /** Some order explains every response. */
    record Linearizable<I, O>() implements Verdict<I, O> {}

    /**
     * No order explains every response.
     *
     * @param counterexample the smallest counterexample found
     * @param longestOrder the longest valid order found for the counterexample
     */
    record Violation<I, O>(Object part, List<Operation<I, O>> counterexample, List<Operation<I, O>> longestOrder)
            implements Verdict<I, O> {}

    /** The search reached its time or state limit. */
    record Undecided<I, O>(Object part, int operations, long states) implements Verdict<I, O> {}
}
