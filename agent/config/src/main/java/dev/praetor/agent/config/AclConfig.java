package dev.praetor.agent.config;

import dev.praetor.agent.config.key.AclKeys;
import dev.praetor.protocol.auth.AclTtls;
import dev.praetor.protocol.auth.RemoteSettings;
import java.time.Duration;

/**
 * The {@code acl} stanza (config.md section 4).
 *
 * @param enabled whether ACLs are enabled
 * @param allowByDefault whether to allow operations that no rule matches
 * @param downPolicy the policy while no server is reachable: {@code allow}, {@code deny}, {@code extend-cache} or
 *     {@code async-cache}
 * @param tokenTtl how long a client agent caches a token
 * @param policyTtl how long it caches a policy
 * @param roleTtl how long it caches a role
 * @param keyList whether listing keys requires {@code list} permission
 * @param tokenReplication whether a secondary datacenter replicates tokens
 * @param persistence whether tokens set through the API survive a restart
 */
public record AclConfig(
        boolean enabled,
        boolean allowByDefault,
        String downPolicy,
        Duration tokenTtl,
        Duration policyTtl,
        Duration roleTtl,
        boolean keyList,
        boolean tokenReplication,
        boolean persistence,
        Tokens tokens) {

    /**
     * The secrets of the agent's tokens. Each may be empty.
     *
     * @param standard the {@code default} token, for requests without a token
     * @param agent for internal operations; falls back to the default token
     * @param recovery for access to the agent while no server is reachable
     * @param replication for replication to a secondary datacenter
     * @param registration for services and checks from config files
     * @param dns for DNS queries; falls back to the default token
     * @param initialManagement the management token that the leader creates
     */
    public record Tokens(
            String standard,
            String agent,
            String recovery,
            String replication,
            String registration,
            String dns,
            String initialManagement) {

        /** Omits the secrets. */
        @Override
        public String toString() {
            return "Tokens[]";
        }
    }

    /** Returns the settings for resolving tokens on remote servers. */
    public RemoteSettings remote() {
        return new RemoteSettings(allowByDefault, downPolicy, new AclTtls(tokenTtl, policyTtl, roleTtl));
    }

    static AclConfig of(Settings settings) {
        return new AclConfig(
                settings.get(AclKeys.ENABLED),
                settings.get(AclKeys.DEFAULT_POLICY).equals("allow"),
                settings.get(AclKeys.DOWN_POLICY),
                settings.get(AclKeys.TOKEN_TTL),
                settings.get(AclKeys.POLICY_TTL),
                settings.get(AclKeys.ROLE_TTL),
                settings.get(AclKeys.ENABLE_KEY_LIST_POLICY),
                settings.get(AclKeys.ENABLE_TOKEN_REPLICATION),
                settings.get(AclKeys.ENABLE_TOKEN_PERSISTENCE),
                new Tokens(
                        settings.get(AclKeys.DEFAULT_TOKEN),
                        settings.get(AclKeys.AGENT_TOKEN),
                        settings.get(AclKeys.RECOVERY_TOKEN),
                        settings.get(AclKeys.REPLICATION_TOKEN),
                        settings.get(AclKeys.REGISTRATION_TOKEN),
                        settings.get(AclKeys.DNS_TOKEN),
                        settings.get(AclKeys.INITIAL_MANAGEMENT_TOKEN)));
    }
}
