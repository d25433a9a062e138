package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.filter.Filter;
import dev.praetor.model.filter.FilterException;
import java.util.List;
import java.util.Map;

/** Evaluates the {@code claim_assertions} of {@code auto_config}: selectors with {@code ${name}} variables. Pure. */
public final class ClaimAssertions {

    private ClaimAssertions() {}

    /**
     * Returns whether an identity satisfies every assertion.
     *
     * @param variables substituted verbatim, so they must not contain selector syntax
     * @throws MethodException if an assertion is malformed
     */
    public static boolean hold(List<String> assertions, Map<String, String> variables, Identity identity)
            throws MethodException {
        boolean all = true;
        for (String assertion : assertions) {
            try {
                all &= Filter.compile(Interpolation.of(assertion, variables), SelectorNames.of(identity))
                        .test(identity);
            } catch (MethodException e) {
                throw invalid(assertion, e.text());
            } catch (FilterException e) {
                throw invalid(assertion, e.message());
            }
        }
        return all;
    }

    private static MethodException invalid(String assertion, String reason) {
        return new MethodException("invalid claim assertion " + GoQuote.quote(assertion) + ": " + reason);
    }
}
