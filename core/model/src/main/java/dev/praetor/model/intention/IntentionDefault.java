package dev.praetor.model.intention;

/**
 * The decision for a connection that matches no intention. Proxies, the endpoints that predict their decisions, and the
 * comparison of settings all take it from here.
 *
 * @param reason names the setting that decided
 */
public record IntentionDefault(boolean allow, String reason) {

    /**
     * Uses {@code default_intention_policy}, or else {@code acl.default_policy}. Whether ACLs are enabled does not
     * matter, because Consul's proxies follow {@code acl.default_policy} without them too.
     *
     * @param intentionPolicy empty if it is not set; an unknown value denies
     * @param aclsAllow whether {@code acl.default_policy} is {@code allow}
     */
    public static IntentionDefault of(String intentionPolicy, boolean aclsAllow) {
        return intentionPolicy.isEmpty()
                ? new IntentionDefault(aclsAllow, "Default behavior configured by ACLs")
                : new IntentionDefault(intentionPolicy.equals(Intention.ALLOW), "Default intention policy");
    }

    /** Returns {@code allow} or {@code deny}. */
    public String action() {
        return allow ? Intention.ALLOW : Intention.DENY;
    }
}
