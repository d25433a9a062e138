package dev.praetor.server.endpoint.praetor;

import dev.praetor.model.acl.rule.AccessExplanation;
import dev.praetor.model.acl.rule.Resource;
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
    static AccessReason of(Resource resource, AccessExplanation reason, boolean anonymous) {
        boolean stored = !SyntheticPolicies.isSynthetic(reason.policy());
        String sentence = (anonymous ? ANONYMOUS : "")
                + (reason.rule().isEmpty() ? describeDefault(reason) : describeRule(resource, reason, stored));
        return new AccessReason(
                reason.allowed(), sentence, stored ? reason.policy() : "", reason.rule(), reason.missing());
    }

    private static String describeDefault(AccessExplanation reason) {
        return "No rule matches, and the default policy " + (reason.allowed() ? "allows" : "denies") + " access.";
    }

    private static String describeRule(Resource resource, AccessExplanation reason, boolean stored) {
        String rule = stored
                ? "A rule in policy " + reason.policy()
                : "A rule from one of the token's identities or templated policies";
        if (reason.allowed()) {
            return rule + " allows access.";
        }
        // A service rule's level for intentions differs from the policy that the rule shows.
        String access = resource == Resource.INTENTION ? " access to intentions." : " access.";
        String rejection = (reason.level().equals("deny") ? " denies" : " grants only " + reason.level()) + access;
        return rule
                + rejection
                + (reason.missing().isEmpty() ? " Adding a rule cannot override it; change this rule instead." : "");
    }
}
