package dev.praetor.protocol.auth;

import java.time.Duration;

/**
 * How long ACL responses from other servers are cached (config.md section 4).
 *
 * @param token {@code acl.token_ttl}
 * @param policy {@code acl.policy_ttl}
 * @param role {@code acl.role_ttl}
 */
public record AclTtls(Duration token, Duration policy, Duration role) {

    public static final AclTtls DEFAULT = new AclTtls(Duration.ofSeconds(30), Duration.ofSeconds(30), Duration.ZERO);
}
