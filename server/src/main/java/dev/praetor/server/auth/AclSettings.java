package dev.praetor.server.auth;

import java.time.Duration;
import java.util.function.UnaryOperator;

/**
 * A server's ACL settings, from the {@code acl} configuration stanza.
 *
 * @param enabled whether ACLs are enabled
 * @param allowByDefault whether access is allowed when no rule matches
 * @param downPolicy the down policy of client agents, as shown in responses
 * @param keyList whether listing keys requires {@code list} access
 * @param initialManagement the secret of the management token that the leader creates; empty for none
 * @param resolverDecorator decorates the server's token resolver with the enclosing agent's own tokens
 * @param minTokenTtl the minimum TTL of an expiring token, normally one minute
 */
public record AclSettings(
        boolean enabled,
        boolean allowByDefault,
        String downPolicy,
        boolean keyList,
        String initialManagement,
        UnaryOperator<TokenResolver> resolverDecorator,
        Duration minTokenTtl) {

    /** ACLs disabled. */
    public static final AclSettings OFF =
            new AclSettings(false, true, "extend-cache", false, "", UnaryOperator.identity(), Duration.ofMinutes(1));

    /** Omits the token. */
    @Override
    public String toString() {
        return "AclSettings[enabled=" + enabled + ", allowByDefault=" + allowByDefault + "]";
    }
}
