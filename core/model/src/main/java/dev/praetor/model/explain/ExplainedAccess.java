package dev.praetor.model.explain;

import dev.praetor.model.wire.GoStruct;

/**
 * Explains one access decision.
 *
 * @param segment the resource name
 * @param reason a sentence
 * @param policy the policy with the deciding rule, or empty
 * @param rule the deciding rule in policy syntax, or empty
 * @param missing the narrowest rule that would allow the access; empty if it is allowed or no additional rule can allow
 *     it
 */
@GoStruct("ExplainedAccess")
public record ExplainedAccess(
        String resource,
        String segment,
        String access,
        boolean allowed,
        String reason,
        String policy,
        String rule,
        String missing) {}
