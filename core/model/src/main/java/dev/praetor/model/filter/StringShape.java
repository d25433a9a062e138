package dev.praetor.model.filter;

import dev.praetor.base.go.GoParseException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A Go string, which may also be searched. Expressions are RE2 and unanchored (semantics.md 15.7). */
final class StringShape extends Scalar<String> {

    @Override
    Predicate<@Nullable String> equalTo(String text) {
        return value -> text.equals(orEmpty(value));
    }

    @Override
    Predicate<@Nullable String> condition(Expression.Match match, int at) {
        if (at < match.selector().size()) {
            throw match.invalidSelector(at);
        }
        String expected = match.value();
        return switch (match.operator()) {
            case EQUAL -> equalTo(expected);
            case NOT_EQUAL -> equalTo(expected).negate();
            case IN -> value -> orEmpty(value).contains(expected);
            case NOT_IN -> value -> !orEmpty(value).contains(expected);
            case MATCHES -> regexpCondition(match);
            case NOT_MATCHES -> regexpCondition(match).negate();
            case IS_EMPTY, IS_NOT_EMPTY -> throw match.invalidOperator();
        };
    }

    private static Predicate<@Nullable String> regexpCondition(Expression.Match match) {
        GoRegexp expected = compile(match);
        return value -> expected.isFoundIn(orEmpty(value));
    }

    private static GoRegexp compile(Expression.Match match) {
        try {
            return GoRegexp.compile(match.value());
        } catch (GoParseException malformed) {
            throw match.invalidPattern(String.valueOf(malformed.getMessage()));
        }
    }

    private static String orEmpty(@Nullable String value) {
        return value == null ? "" : value;
    }
}
