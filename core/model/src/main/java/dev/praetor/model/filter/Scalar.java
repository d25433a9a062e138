package dev.praetor.model.filter;

import dev.praetor.base.go.GoParseException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The shape of a string, boolean or number.
 *
 * @param <V> the Java type of the values
 */
public abstract sealed class Scalar<V> extends Shape<V> permits StringShape, BoolShape, IntShape, UnsignedShape {

    Scalar() {}

    /**
     * Returns a test for equality with a literal.
     *
     * @throws GoParseException if the literal is invalid for this type
     */
    abstract Predicate<@Nullable V> equalTo(String text);

    /** As {@link #equalTo} for the value of a match. */
    final Predicate<@Nullable V> equalTo(Expression.Match match) {
        try {
            return equalTo(match.value());
        } catch (GoParseException e) {
            throw match.invalidValue(String.valueOf(e.getMessage()));
        }
    }

    @Override
    Predicate<@Nullable V> condition(Expression.Match match, int at) {
        if (at < match.selector().size()) {
            throw match.invalidSelector(at);
        }
        return switch (match.operator()) {
            case EQUAL -> equalTo(match);
            case NOT_EQUAL -> equalTo(match).negate();
            case IN, NOT_IN, IS_EMPTY, IS_NOT_EMPTY, MATCHES, NOT_MATCHES -> throw match.invalidOperator();
        };
    }
}
