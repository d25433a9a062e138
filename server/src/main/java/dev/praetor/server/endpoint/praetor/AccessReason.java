package dev.praetor.server.endpoint.praetor;

import dev.praetor.model.acl.rule.AccessExplanation;
import dev.praetor.model.acl.rule.SyntheticPolicies;

/**
 * An access decision with a one-sentence explanation.
 *
 * @param policy the name of the deciding policy; empty if it is synthetic
 */
record AccessReason(boolean allowed, String sentence, String policy, String rule, String missing) {

    private static final String ANONYMOUS = "The request has no token, so the anonymous token applies. ";

    /** Returns a decision that does not come from a rule. */
    static AccessReason fixed(boolean allowed, String sentence) {
        return new AccessReason(allowed, sentence, "", "", "");
    }

    /** @param anonymous whether the request had no token */
    static AccessReason of(AccessExplanation why, boolean anonymous) {
        boolean stored = !SyntheticPolicies.isSynthetic(why.policy());
        String sentence = (anonymous ? ANONYMOUS : "") + (why.rule().isEmpty() ? byDefault(why) : byRule(why, stored));
        return new AccessReason(why.allowed(), sentence, stored ? why.policy() : "", why.rule(), why.missing());
    }

    private static String byDefault(AccessExplanation why) {
        return "No rule matches, and the default policy " + (why.allowed() ? "allows" : "denies") + " access.";
    }

    private static String byRule(AccessExplanation why, boolean stored) {
        String rule = stored
                ? "A rule in policy " + why.policy()
                : "A rule from one of the token's identities or templated policies";
        if (why.allowed()) {
            return rule + " allows access.";
        }
        String refusal = why.level().equals("deny") ? " denies access." : " grants only " + why.level() + " access.";
        return rule
                + refusal
                + (why.missing().isEmpty() ? " Adding a rule cannot override it; change this rule instead." : "");
    }
}
