package dev.praetor.migration.settings;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What it means for a takeover if a setting differs between Consul's servers and a standby. */
public enum SettingRule {
    /** Any difference changes authorization or breaks clients. */
    SAME(
            "datacenter",
            SettingNames.PRIMARY_DATACENTER,
            "domain",
            SettingNames.ACL_ENABLED,
            SettingNames.DEFAULT_POLICY,
            SettingNames.DOWN_POLICY,
            SettingNames.KEY_LIST_POLICY,
            SettingNames.TOKEN_REPLICATION,
            SettingNames.VERIFY_INCOMING,
            SettingNames.VERIFY_OUTGOING,
            SettingNames.VERIFY_HOSTNAME,
            "encrypt_verify_incoming",
            "encrypt_verify_outgoing",
            SettingNames.AUTO_ENCRYPT,
            SettingNames.AUTO_CONFIG,
            "auto_config.authorization.static.jwt_validation_pub_keys",
            "auto_config.authorization.static.jwt_supported_algs",
            "auto_config.authorization.static.jwks_url",
            "auto_config.authorization.static.oidc_discovery_url",
            "auto_config.authorization.static.bound_audiences",
            "auto_config.authorization.static.bound_issuer",
            "auto_config.authorization.static.claim_mappings",
            "auto_config.authorization.static.list_claim_mappings",
            "auto_config.authorization.static.claim_assertions",
            SettingNames.CONNECT,
            "connect.enable_mesh_gateway_wan_federation",
            SettingNames.PEERING,
            SettingNames.INTENTION_POLICY,
            "rpc.enable_streaming"),

    /** A size limit. A lower one rejects requests that Consul accepts, and a higher one only deserves a warning. */
    AT_LEAST("limits.kv_max_value_size", "limits.txn_max_req_len"),

    /** A minimum duration. A higher one rejects requests that Consul accepts. */
    AT_MOST(SettingNames.SESSION_TTL_MIN),

    /** A difference changes behavior in a way that an operator may want. */
    WARN(
            "acl.token_ttl",
            "acl.policy_ttl",
            "acl.role_ttl",
            "auto_config.authorization.static.jwks_ca_cert",
            "auto_config.authorization.static.oidc_discovery_ca_cert",
            "auto_config.authorization.static.expiration_leeway",
            "auto_config.authorization.static.not_before_leeway",
            "auto_config.authorization.static.clock_skew_leeway",
            "serf_lan_allowed_cidrs",
            "serf_wan_allowed_cidrs",
            "reconnect_timeout",
            "reconnect_timeout_wan",
            "limits.request_limits.mode",
            "limits.request_limits.read_rate",
            "limits.request_limits.write_rate",
            "default_query_time",
            "max_query_time",
            "check_update_interval",
            "check_output_max_size",
            "discard_check_output",
            "performance.enable_xds_load_balancing",
            // These may differ between servers, but affect the clients that move from an old server to a new one.
            "tls.https.verify_incoming",
            "tls.grpc.verify_incoming",
            "http_config.block_endpoints",
            "http_config.allow_write_http_from",
            "enable_script_checks",
            "disable_remote_exec",
            "enable_debug",
            "limits.rpc_max_conns_per_client",
            "limits.http_max_conns_per_client",
            "translate_wan_addrs",
            "discovery_max_stale",
            "alt_domain",
            "recursors",
            "dns_config.allow_stale",
            "dns_config.only_passing"),

    /** Consul lacks the setting, or it concerns only the server's own Raft cluster. */
    IGNORED(
            "raft_protocol",
            "performance.raft_multiplier",
            "audit.enabled",
            "audit.include_reads",
            "history.enabled",
            "history.max_age",
            "connect.ca_credential_dirs");

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
    private final Set<String> settings;

    SettingRule(String... settings) {
        this.settings = Set.of(settings);
    }

    /** Returns null for a setting without a rule. */
    public static @Nullable SettingRule of(String setting) {
        return Stream.of(values())
                .filter(rule -> rule.settings.contains(setting))
                .findFirst()
                .orElse(null);
    }

    /** Returns the names of the settings that are compared, in alphabetical order. */
    public static List<String> compared() {
        return Stream.of(SAME, AT_LEAST, AT_MOST, WARN)
                .flatMap(rule -> rule.settings.stream())
                .sorted()
                .toList();
    }
}
