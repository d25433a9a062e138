package dev.praetor.model.acl.rule;

/**
 * One rule of a policy.
 *
 * @param isPrefix whether the rule covers all names with this prefix. A rule for an unnamed resource uses the empty
 *     prefix.
 * @param isWeak whether it grants access with a level that is not in lowercase; see {@link WeakRules}
 */
record Rule(Resource resource, boolean isPrefix, String name, Level level, boolean isWeak) {

    /** Creates a rule for an unnamed resource, such as {@code operator = "read"}. */
    static Rule ofAll(Resource resource, Level level) {
        return new Rule(resource, true, "", level, false);
    }
}
