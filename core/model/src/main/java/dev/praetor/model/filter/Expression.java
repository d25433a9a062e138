package dev.praetor.model.filter;

import dev.praetor.base.go.GoQuote;
import java.util.List;

/** A parsed filter expression, not yet bound to a record type. */
sealed interface Expression {

    /** A conjunction of two or more parts, kept flat so that long chains do not nest deeply. */
    record And(List<Expression> parts) implements Expression {}

    /** A disjunction of two or more parts. */
    record Or(List<Expression> parts) implements Expression {}

    record Not(Expression part) implements Expression {}

    /**
     * A test on one selected value.
     *
     * @param selector the non-empty path to the value
     * @param value the operand; empty for operators without one
     */
    record Match(List<String> selector, Operator operator, String value) implements Expression {

        FilterException invalidSelector(int at) {
            return FilterException.semantic("Selector " + GoQuote.quote(name(at + 1)) + " is not valid");
        }

        FilterException invalidOperator() {
            return FilterException.semantic(
                    "Invalid match operator \"" + operator.title() + "\" for selector " + GoQuote.quote(name()));
        }

        FilterException invalidValue(String reason) {
            return FilterException.semantic("Failed to coerce value " + GoQuote.quote(value) + " for selector "
                    + GoQuote.quote(name()) + ": " + reason);
        }

        FilterException invalidPattern(String reason) {
            return FilterException.semantic(
                    "Failed to compile regular expression " + GoQuote.quote(value) + ": " + reason);
        }

        private String name() {
            return name(selector.size());
        }

        private String name(int length) {
            return String.join(".", selector.subList(0, length));
        }
    }
}
