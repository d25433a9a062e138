package dev.praetor.model.acl.rule;

/**
 * Explains why an access is allowed or denied.
 *
 * @param policy the policy with the deciding rule; empty if no rule matches
 * @param rule the deciding rule in policy syntax, or empty
 * @param level the level that rule grants, such as {@code read}, or empty
 * @param missing the narrowest additional rule that would allow the access and revoke no other; empty if it is already
 *     allowed, or if there is no such rule
 */
public record AccessExplanation(boolean allowed, String policy, String rule, String level, String missing) {}
