package dev.praetor.protocol.auth;

import java.time.Duration;
import java.util.function.Supplier;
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
 * @param seedToken returns the secret of the management token from {@code praetor init} until the cluster has stored it,
 *     and otherwise an empty string. Unlike {@code initialManagement}, this token is created only once
 */
public record AclSettings(
        boolean enabled,
        boolean allowByDefault,
        String downPolicy,
        boolean keyList,
        String initialManagement,
        UnaryOperator<TokenResolver> resolverDecorator,
        Duration minTokenTtl,
        Supplier<String> seedToken) {

    /** ACLs disabled. */
    public static final AclSettings OFF =
            new AclSettings(false, true, "extend-cache", false, "", UnaryOperator.identity(), Duration.ofMinutes(1));

    /** Creates the settings of a server that has no cluster to create. */
    public AclSettings(
            boolean enabled,
            boolean allowByDefault,
            String downPolicy,
            boolean keyList,
            String initialManagement,
            UnaryOperator<TokenResolver> resolverDecorator,
            Duration minTokenTtl) {
        this(enabled, allowByDefault, downPolicy, keyList, initialManagement, resolverDecorator, minTokenTtl, () -> "");
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "AclSettings[enabled=" + enabled + ", allowByDefault=" + allowByDefault + "]";
    }
}
