package dev.praetor.model.filter;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The type of a field in filters, which determines the valid operators (semantics.md 15.5). Null is treated as the
 * type's zero value. Immutable.
 *
 * @param <V> the Java type of the values
 */
public abstract sealed class Shape<V> permits Scalar, ListShape, MapShape, Selectors {

    Shape() {}

    /**
     * Compiles a match into a predicate on values of this shape.
     *
     * @param at the number of selector segments already consumed
     * @throws FilterException if the rest of the selector, the operator or the operand is invalid for this shape
     */
    abstract Predicate<@Nullable V> condition(Expression.Match match, int at);
}
