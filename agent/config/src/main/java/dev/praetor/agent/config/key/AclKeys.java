package dev.praetor.agent.config.key;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofSeconds;

import java.time.Duration;

/** Settings for ACLs and the agent's tokens. */
public final class AclKeys {

    static final KeyGroup KEYS = new KeyGroup("ACLs", Scope.AGREE);
    private static final KeyGroup RELOADABLE = KEYS.reloadable();

    public static final Key<Boolean> ENABLED = KEYS.flag(
                    "acl.enabled", false, "ACLResolverSettings.ACLsEnabled", "ACLsEnabled")
            .doc("Enforces ACLs.");
    public static final Key<String> DEFAULT_POLICY = KEYS.text(
                    "acl.default_policy", "allow", "ACLResolverSettings.ACLDefaultPolicy")
            .doc("Decision if no rule matches: `allow` or `deny`.");
    public static final Key<String> DOWN_POLICY = KEYS.text(
                    "acl.down_policy", "extend-cache", "ACLResolverSettings.ACLDownPolicy")
            .doc("Policy while servers are unreachable: `allow`, `deny`, `extend-cache` or `async-cache`.");
    public static final Key<Duration> TOKEN_TTL = KEYS.duration(
                    "acl.token_ttl", ofSeconds(30), "ACLResolverSettings.ACLTokenTTL")
            .nonPositive(NonPositive.ZERO)
            .doc("Cache lifetime of a token.");
    public static final Key<Duration> POLICY_TTL = KEYS.duration(
                    "acl.policy_ttl", ofSeconds(30), "ACLResolverSettings.ACLPolicyTTL")
            .nonPositive(NonPositive.ZERO)
            .doc("Cache lifetime of a policy.");
    public static final Key<Duration> ROLE_TTL = KEYS.duration("acl.role_ttl", ZERO, "ACLResolverSettings.ACLRoleTTL")
            .nonPositive(NonPositive.ZERO)
            .doc("Cache lifetime of a role.");
    public static final Key<Boolean> ENABLE_KEY_LIST_POLICY = KEYS.flag(
                    "acl.enable_key_list_policy", false, "ACLEnableKeyListPolicy")
            .doc("Requires the `list` permission to list keys.");
    public static final Key<Boolean> ENABLE_TOKEN_REPLICATION = KEYS.flag(
                    "acl.enable_token_replication", false, "ACLTokenReplication")
            .doc("Replicates global tokens to this secondary datacenter.");
    public static final Key<Boolean> ENABLE_TOKEN_PERSISTENCE = KEYS.flag(
                    "acl.enable_token_persistence", false, "ACLTokens.EnablePersistence")
            .scope(Scope.LOCAL)
            .doc("Saves agent tokens that are set through the API.");
    public static final Key<String> INITIAL_MANAGEMENT_TOKEN = KEYS.text("acl.tokens.initial_management", "")
            .seed("run praetor acl token create")
            .doc("Secret of a management token that the leader creates.");
    public static final Key<String> DEFAULT_TOKEN =
            RELOADABLE.text("acl.tokens.default", "").scope(Scope.LOCAL).doc("Token for requests that have none.");
    public static final Key<String> AGENT_TOKEN = RELOADABLE
            .text("acl.tokens.agent", "")
            .scope(Scope.LOCAL)
            .doc("Token for the agent's own requests. Falls back to the default token.");
    public static final Key<String> RECOVERY_TOKEN = RELOADABLE
            .text("acl.tokens.agent_recovery", "")
            .scope(Scope.LOCAL)
            .doc("Grants access to this agent while servers are unreachable.");
    public static final Key<String> REPLICATION_TOKEN = RELOADABLE
            .text("acl.tokens.replication", "")
            .scope(Scope.LOCAL)
            .doc("Token for replication from the primary datacenter.");
    public static final Key<String> REGISTRATION_TOKEN = RELOADABLE
            .text("acl.tokens.config_file_service_registration", "")
            .scope(Scope.LOCAL)
            .doc("Token for services and checks in configuration files.");
    public static final Key<String> DNS_TOKEN = RELOADABLE
            .text("acl.tokens.dns", "")
            .scope(Scope.LOCAL)
            .doc("Token for DNS lookups. Falls back to the default token.");

    private AclKeys() {}
}
