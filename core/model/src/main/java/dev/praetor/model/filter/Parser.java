package dev.praetor.model.filter;

import dev.praetor.base.go.GoParseException;
import dev.praetor.base.go.GoUnquote;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses filter expressions. Each method implements one grammar rule of semantics.md 15.1 to 15.4, and returns its
 * result, or null without advancing. Each instance parses one expression on one thread.
 *
 * <p>Error messages and positions match Consul's parser, which tries alternatives in order and reports the farthest
 * failure, so the methods use the same order. That parser's running time doubles with every parenthesis; this one reads
 * each part a bounded number of times. Chains of {@code and}, {@code or} and {@code not} are loops. Only parentheses
 * recurse, up to {@link #MAX_NESTING}. {@link #MAX_LENGTH} bounds the size of the result.
 */
final class Parser {

    /** How deep parentheses may nest. */
    static final int MAX_NESTING = 256;

    /** How long an expression may be, in characters. */
    static final int MAX_LENGTH = 1 << 16;

    private static final String GROUPING = "grouping";
    private static final String INDEX = "index";

    private final Input input;
    private int nested;

    private Parser(Input input) {
        this.input = input;
    }

    /**
     * Parses an expression.
     *
     * @throws FilterException on a syntax error
     */
    static Expression parse(String text) {
        if (text.length() > MAX_LENGTH) {
            throw FilterException.syntax("expression of " + text.length() + " characters, at most " + MAX_LENGTH);
        }
        Input input = new Input(text);
        Expression expression = new Parser(input).fullExpression();
        if (expression == null || input.hasErrors()) {
            throw input.failure();
        }
        return expression;
    }

    private @Nullable Expression fullExpression() {
        input.space();
        Expression expression = or();
        if (expression == null) {
            return null;
        }
        input.space();
        return input.end() ? expression : null;
    }

    private @Nullable Expression or() {
        Expression first = and();
        if (first == null) {
            return null;
        }
        List<Expression> parts = new ArrayList<>(List.of(first));
        while (true) {
            int end = input.at();
            Expression next = joinedBy("or") ? and() : null;
            if (next == null) {
                input.reset(end);
                return parts.size() == 1 ? first : new Expression.Or(parts);
            }
            parts.add(next);
        }
    }

    private @Nullable Expression and() {
        Expression first = not();
        if (first == null) {
            return null;
        }
        List<Expression> parts = new ArrayList<>(List.of(first));
        while (true) {
            int end = input.at();
            Expression next = joinedBy("and") ? not() : null;
            if (next == null) {
                input.reset(end);
                return parts.size() == 1 ? first : new Expression.And(parts);
            }
            parts.add(next);
        }
    }

    private boolean joinedBy(String word) {
        return input.space() && input.literal(word) && input.space();
    }

    /** Parses any number of {@code not}. The last ones may turn out to be selectors or values. */
    private @Nullable Expression not() {
        Deque<Integer> starts = new ArrayDeque<>();
        int start = input.at();
        while (input.literal("not") && input.space()) {
            starts.push(start);
            start = input.at();
        }
        input.reset(start);
        Expression part = grouping();
        while (part == null && !starts.isEmpty()) {
            input.reset(starts.pop());
            part = grouping();
        }
        return part == null || starts.size() % 2 == 0 ? part : new Expression.Not(part);
    }

    private @Nullable Expression grouping() {
        int start = input.at();
        int unmatchedAt = -1;
        if (input.literal("(")) {
            input.space();
            Expression inner = nested();
            if (inner != null) {
                input.space();
                unmatchedAt = input.at();
                if (input.literal(")")) {
                    return inner;
                }
            }
        }
        input.reset(start);
        Expression match = match();
        if (match == null && unmatchedAt >= 0) {
            input.error(unmatchedAt, GROUPING, "Unmatched parentheses");
        }
        return match;
    }

    private @Nullable Expression nested() {
        if (nested == MAX_NESTING) {
            input.error(input.at(), GROUPING, "More than " + MAX_NESTING + " nested parentheses");
            throw input.failure();
        }
        nested++;
        Expression inner = or();
        nested--;
        return inner;
    }

    private @Nullable Expression match() {
        int start = input.at();
        List<String> selector = selector();
        if (selector != null) {
            Expression match = matchAfterSelector(selector);
            if (match != null) {
                return match;
            }
        }
        input.reset(start);
        Expression match = membership();
        if (match == null) {
            input.reset(start);
        }
        return match;
    }

    /** Parses the operator and value that follow a selector. */
    private @Nullable Expression matchAfterSelector(List<String> selector) {
        int start = input.at();
        Operator operator = operatorWithValue();
        if (operator != null) {
            String value = value();
            if (value != null) {
                return new Expression.Match(selector, operator, value);
            }
        }
        input.reset(start);
        Operator emptiness = emptiness();
        return emptiness == null ? null : new Expression.Match(selector, emptiness, "");
    }

    private @Nullable Operator operatorWithValue() {
        int start = input.at();
        input.space();
        if (input.literal("==")) {
            input.space();
            return Operator.EQUAL;
        }
        if (input.literal("!=")) {
            input.space();
            return Operator.NOT_EQUAL;
        }
        if (word(start, "contains")) {
            return Operator.IN;
        }
        if (word(start, "not", "contains")) {
            return Operator.NOT_IN;
        }
        if (word(start, "matches")) {
            return Operator.MATCHES;
        }
        return word(start, "not", "matches") ? Operator.NOT_MATCHES : null;
    }

    private @Nullable Operator emptiness() {
        int start = input.at();
        if (input.space() && input.literal("is") && input.space()) {
            int afterKeyword = input.at();
            if (input.literal("empty")) {
                return Operator.IS_EMPTY;
            }
            input.reset(afterKeyword);
            if (input.literal("not") && input.space() && input.literal("empty")) {
                return Operator.IS_NOT_EMPTY;
            }
        }
        input.reset(start);
        return null;
    }

    /** Words with white space around each. */
    private boolean word(int start, String... words) {
        input.reset(start);
        if (!input.space()) {
            return false;
        }
        for (String word : words) {
            if (!input.literal(word) || !input.space()) {
                return false;
            }
        }
        return true;
    }

    /** Parses {@code value in selector} or {@code value not in selector}. */
    private @Nullable Expression membership() {
        String value = value();
        if (value == null) {
            return null;
        }
        int start = input.at();
        Operator operator = word(start, "in") ? Operator.IN : word(start, "not", "in") ? Operator.NOT_IN : null;
        if (operator == null) {
            return null;
        }
        int afterKeyword = input.at();
        List<String> selector = selector();
        if (selector == null) {
            input.error(afterKeyword, "match", "Invalid selector");
            return null;
        }
        return new Expression.Match(selector, operator, value);
    }

    private @Nullable List<String> selector() {
        String first = identifier();
        if (first == null) {
            return null;
        }
        List<String> names = new ArrayList<>(List.of(first));
        while (true) {
            int end = input.at();
            String next = input.literal(".") ? identifier() : null;
            if (next == null) {
                input.reset(end);
                next = index();
            }
            if (next == null) {
                input.reset(end);
                return names;
            }
            names.add(next);
        }
    }

    private @Nullable String identifier() {
        int start = input.at();
        if (!input.letter()) {
            return null;
        }
        while (input.letterOrDigit()) {
            // Consume the rest of the identifier.
        }
        return input.textSince(start);
    }

    private @Nullable String index() {
        if (!input.literal("[")) {
            return null;
        }
        input.space();
        int start = input.at();
        String name = string();
        if (name == null) {
            input.error(start, INDEX, "Invalid index");
            return null;
        }
        input.space();
        int end = input.at();
        if (input.literal("]")) {
            return name;
        }
        input.error(end, INDEX, "Unclosed index expression");
        return null;
    }

    private @Nullable String value() {
        List<String> selector = selector();
        if (selector != null) {
            return String.join(".", selector);
        }
        String number = number();
        return number == null ? string() : number;
    }

    private @Nullable String number() {
        int start = input.at();
        input.literal("-");
        if (!wholeNumber()) {
            input.reset(start);
            return null;
        }
        int end = input.at();
        if (!input.literal(".") || !digits()) {
            input.reset(end);
        }
        String number = input.textSince(start);
        end = input.at();
        boolean ended = input.space() || input.end() || input.literal(")");
        if (ended) {
            input.reset(end);
            return number;
        }
        input.error(end, "number", "Invalid number literal");
        input.reset(start);
        return null;
    }

    private boolean wholeNumber() {
        if (input.literal("0")) {
            return true;
        }
        if (!input.nonZeroDigit()) {
            return false;
        }
        while (input.digit()) {
            // Consume the remaining digits.
        }
        return true;
    }

    private boolean digits() {
        if (!input.digit()) {
            return false;
        }
        while (input.digit()) {
            // Consume the remaining digits.
        }
        return true;
    }

    /** Parses a quoted string. Even an escaped quote ends it. */
    private @Nullable String string() {
        int start = input.at();
        char quote = input.literal("`") ? '`' : '"';
        if (quote == '"' && !input.literal("\"")) {
            return null;
        }
        if (!input.skipPast(quote)) {
            input.error(input.at(), "string", "Unterminated string literal");
            input.reset(start);
            return null;
        }
        try {
            return GoUnquote.unquote(input.textSince(start));
        } catch (GoParseException malformed) {
            input.error(start, "string", String.valueOf(malformed.getMessage()));
            return "";
        }
    }
}
