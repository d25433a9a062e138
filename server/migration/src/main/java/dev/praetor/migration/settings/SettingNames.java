package dev.praetor.migration.settings;

/** The names of the settings that this package reads individually. */
final class SettingNames {
    static final String PRIMARY_DATACENTER = "primary_datacenter";
    static final String ACL_ENABLED = "acl.enabled";
    static final String DEFAULT_POLICY = "acl.default_policy";
    static final String DOWN_POLICY = "acl.down_policy";
    static final String KEY_LIST_POLICY = "acl.enable_key_list_policy";
    static final String TOKEN_REPLICATION = "acl.enable_token_replication";
    static final String VERIFY_INCOMING = "tls.internal_rpc.verify_incoming";
    static final String VERIFY_OUTGOING = "tls.internal_rpc.verify_outgoing";
    static final String VERIFY_HOSTNAME = "tls.internal_rpc.verify_server_hostname";
    static final String AUTO_ENCRYPT = "auto_encrypt.allow_tls";
    static final String AUTO_CONFIG = "auto_config.authorization.enabled";
    static final String CONNECT = "connect.enabled";
    static final String PEERING = "peering.enabled";
    static final String INTENTION_POLICY = "default_intention_policy";
    static final String SESSION_TTL_MIN = "session_ttl_min";

    private SettingNames() {}
}
