package dev.praetor.model.filter;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A compiled filter expression for a record type. Evaluation is linear in the size of the expression and the value.
 * Filters with the same source and selectors are equal. Thread-safe.
 *
 * @param <T> the record
 */
public final class Filter<T> implements Predicate<T> {

    private final String text;
    private final Selectors<T> selectors;
    private final @Nullable Predicate<@Nullable T> condition;

    private Filter(String text, Selectors<T> selectors, @Nullable Predicate<@Nullable T> condition) {
        this.text = text;
        this.selectors = selectors;
        this.condition = condition;
    }

    /**
     * Compiles an expression. An empty expression matches everything.
     *
     * @throws FilterException if it is malformed or invalid for the record type
     */
    public static <T> Filter<T> compile(String text, Selectors<T> selectors) {
        if (text.isEmpty()) {
            return new Filter<>(text, selectors, null);
        }
        Expression expression = Parser.parse(text);
        PatternBudget.check(expression);
        return new Filter<>(text, selectors, condition(expression, selectors));
    }

    private static <T> Predicate<@Nullable T> condition(Expression expression, Selectors<T> selectors) {
        return switch (expression) {
            case Expression.Match match -> selectors.condition(match, 0);
            case Expression.Not not -> condition(not.part(), selectors).negate();
            case Expression.And and -> {
                List<Predicate<@Nullable T>> parts = conditions(and.parts(), selectors);
                yield value -> allEvaluateTo(parts, value, true);
            }
            case Expression.Or or -> {
                List<Predicate<@Nullable T>> parts = conditions(or.parts(), selectors);
                yield value -> !allEvaluateTo(parts, value, false);
            }
        };
    }

    private static <T> List<Predicate<@Nullable T>> conditions(List<Expression> parts, Selectors<T> selectors) {
        List<Predicate<@Nullable T>> conditions = new ArrayList<>(parts.size());
        for (Expression part : parts) {
            conditions.add(condition(part, selectors));
        }
        return conditions;
    }

    /** Returns whether every condition evaluates to {@code outcome}. */
    private static <T> boolean allEvaluateTo(
            List<Predicate<@Nullable T>> conditions, @Nullable T value, boolean outcome) {
        for (Predicate<@Nullable T> condition : conditions) {
            if (condition.test(value) != outcome) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the expression is empty, and so matches everything. */
    public boolean isEmpty() {
        return condition == null;
    }

    @Override
    public boolean test(T value) {
        return condition == null || condition.test(value);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Filter<?> filter && text.equals(filter.text) && selectors.equals(filter.selectors);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
