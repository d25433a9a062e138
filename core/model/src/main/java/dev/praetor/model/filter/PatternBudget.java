package dev.praetor.model.filter;

import dev.praetor.base.go.GoParseException;

/**
 * Limits the combined size of a filter's regular expressions. A filter could otherwise hold a thousand that each stay
 * within {@link RegexpBounds}.
 */
final class PatternBudget {

    /** The most states that repetitions and classes may add in total; a few megabytes. */
    private static final long MAX_ADDED = 40_000;

    private PatternBudget() {}

    /** @throws FilterException when the patterns are too large together */
    static void check(Expression expression) {
        long added = added(expression);
        if (added > MAX_ADDED) {
            throw FilterException.semantic("regular expressions are too large together: repetitions and classes add "
                    + added + " states, at most " + MAX_ADDED);
        }
    }

    private static long added(Expression expression) {
        return switch (expression) {
            case Expression.Match match -> added(match);
            case Expression.Not not -> added(not.part());
            case Expression.And and ->
                and.parts().stream().mapToLong(PatternBudget::added).sum();
            case Expression.Or or ->
                or.parts().stream().mapToLong(PatternBudget::added).sum();
        };
    }

    private static long added(Expression.Match match) {
        if (match.operator() != Operator.MATCHES && match.operator() != Operator.NOT_MATCHES) {
            return 0;
        }
        try {
            return RegexpBounds.check(match.value());
        } catch (GoParseException invalid) {
            // Compiling reports it, in the order of the other errors.
            return 0;
        }
    }
}
