package dev.praetor.model.filter;

import dev.praetor.base.go.GoNumbers;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A Go int or int64. Both have 64 bits, regardless of the Java type. */
final class IntShape<V extends Number> extends Scalar<V> {

    private final V zero;

    IntShape(V zero) {
        this.zero = zero;
    }

    @Override
    Predicate<@Nullable V> equalTo(String text) {
        long expected = GoNumbers.parseIntAnyBase(text, Long.SIZE);
        return value -> (value == null ? zero : value).longValue() == expected;
    }
}
