package dev.praetor.check;

import dev.praetor.base.go.GoParseException;
import dev.praetor.model.filter.GoRegexp;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The {@code ExpectStatus} and {@code ExpectBody} of an HTTP check. Pure.
 *
 * @param codes the only status codes that pass; empty for the default rule
 * @param expression an RE2 expression that the body must match, or empty
 */
record HttpExpectation(List<Integer> codes, String expression) {

    static final HttpExpectation NONE = new HttpExpectation(List.of(), "");
    static final int MAX_EXPRESSION_BYTES = 1024;
    static final int MAX_BODY_BYTES = 64 * 1024;

    private static final int MIN_CODE = 100;
    private static final int MAX_CODE = 599;
    private static final int MAX_CODES = MAX_CODE - MIN_CODE + 1;

    static HttpExpectation of(Probe probe) {
        List<Integer> codes = probe.expectStatus();
        return new HttpExpectation(codes == null ? List.of() : codes, probe.expectBody());
    }

    /** Returns the validation error, or {@code null} if these fields are valid on a check of the given type. */
    @Nullable
    String violation(CheckKind kind) {
        if (kind != CheckKind.HTTP && !(codes.isEmpty() && expression.isEmpty())) {
            return (codes.isEmpty() ? "ExpectBody" : "ExpectStatus") + " can only be set for HTTP checks";
        }
        for (int code : codes) {
            if (code < MIN_CODE || code > MAX_CODE) {
                return "ExpectStatus must contain codes from " + MIN_CODE + " to " + MAX_CODE + ", not " + code;
            }
        }
        if (codes.size() > MAX_CODES) {
            return "ExpectStatus has " + codes.size() + " codes; the limit is " + MAX_CODES;
        }
        return expression.isEmpty() ? null : expressionViolation();
    }

    private @Nullable String expressionViolation() {
        int bytes = expression.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > MAX_EXPRESSION_BYTES) {
            return "ExpectBody has " + bytes + " bytes; the limit is " + MAX_EXPRESSION_BYTES;
        }
        try {
            GoRegexp.compile(expression);
            return null;
        } catch (GoParseException invalid) {
            // The rest of the message quotes the expression, which must not reach a log.
            return "ExpectBody is not a valid RE2 expression: "
                    + String.valueOf(invalid.getMessage()).split(": `", 2)[0];
        }
    }

    /** The number of leading body bytes that a {@link BodySearch} needs. */
    int prefixBytes() {
        return expression.isEmpty() ? 0 : MAX_BODY_BYTES;
    }
}
