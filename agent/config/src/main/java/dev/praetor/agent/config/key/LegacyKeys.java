package dev.praetor.agent.config.key;

/** Deprecated settings. Warnings follow the order of the declarations. */
public final class LegacyKeys {

    public static final KeyGroup RENAMED = new KeyGroup("Deprecated names", Scope.LOCAL);
    public static final KeyGroup RENAMED_UI = new KeyGroup("Deprecated web UI names", Scope.LOCAL);
    static final KeyGroup OBSOLETE = new KeyGroup("Deprecated; ignored with a warning", Scope.LOCAL);

    public static final Key<Boolean> ACL_ENFORCE_VERSION_8 = OBSOLETE.flag("acl_enforce_version_8", false);
    public static final Key<String> AUDIT_SINK_NAME = OBSOLETE.text("audit.sink[].name", "");
    public static final Key<Boolean> PREFER_SERVER_CIPHER_SUITES =
            OBSOLETE.flag("tls_prefer_server_cipher_suites", false);
    public static final Key<String> ACL_REPLICATION_TOKEN;
    public static final Key<String> ACL_DATACENTER;
    public static final Key<String> TLS_MIN_VERSION;
    public static final Key<Boolean> VERIFY_INCOMING;

    static {
        RENAMED.renamed("acl.tokens.agent_master", AclKeys.RECOVERY_TOKEN);
        RENAMED.renamed("acl_agent_master_token", AclKeys.RECOVERY_TOKEN);
        RENAMED.renamed("acl_agent_token", AclKeys.AGENT_TOKEN);
        RENAMED.renamed("acl_token", AclKeys.DEFAULT_TOKEN);
        RENAMED.renamed("acl.tokens.master", AclKeys.INITIAL_MANAGEMENT_TOKEN);
        RENAMED.renamed("acl_master_token", AclKeys.INITIAL_MANAGEMENT_TOKEN);
        ACL_REPLICATION_TOKEN = RENAMED.renamed("acl_replication_token", AclKeys.REPLICATION_TOKEN);
        RENAMED.renamed("enable_acl_replication", AclKeys.ENABLE_TOKEN_REPLICATION);
        ACL_DATACENTER = RENAMED.renamed("acl_datacenter", NodeKeys.PRIMARY_DATACENTER);
        RENAMED.renamed("acl_default_policy", AclKeys.DEFAULT_POLICY);
        RENAMED.renamed("acl_down_policy", AclKeys.DOWN_POLICY);
        RENAMED.renamed("acl_ttl", AclKeys.TOKEN_TTL);
        RENAMED.renamed("acl_enable_key_list_policy", AclKeys.ENABLE_KEY_LIST_POLICY);
        RENAMED.renamed("start_join", GossipKeys.RETRY_JOIN);
        RENAMED.renamed("start_join_wan", GossipKeys.RETRY_JOIN_WAN);
        RENAMED.renamed("raft_boltdb", IgnoredKeys.BOLTDB);
        RENAMED.flag("raft_boltdb.nofreelistsync", false);
        RENAMED.renamed("ca_file", TlsKeys.DEFAULTS.caFile);
        RENAMED.renamed("ca_path", TlsKeys.DEFAULTS.caPath);
        RENAMED.renamed("cert_file", TlsKeys.DEFAULTS.certFile);
        RENAMED.renamed("key_file", TlsKeys.DEFAULTS.keyFile);
        RENAMED.renamed("tls_cipher_suites", TlsKeys.DEFAULTS.cipherSuites);
        TLS_MIN_VERSION = RENAMED.renamed("tls_min_version", TlsKeys.DEFAULTS.minVersion);
        VERIFY_INCOMING = RENAMED.renamed("verify_incoming", TlsKeys.DEFAULTS.verifyIncoming);
        RENAMED.renamed("verify_incoming_https", TlsKeys.HTTPS.verifyIncoming);
        RENAMED.renamed("verify_incoming_rpc", TlsKeys.INTERNAL_RPC.verifyIncoming);
        RENAMED.renamed("verify_outgoing", TlsKeys.DEFAULTS.verifyOutgoing);
        RENAMED.renamed("verify_server_hostname", TlsKeys.INTERNAL_RPC.verifyServerHostname);
        RENAMED_UI.renamed("ui", UiKeys.ENABLED);
        RENAMED_UI.renamed("ui_dir", UiKeys.DIR);
        RENAMED_UI.renamed("ui_content_path", UiKeys.CONTENT_PATH);
    }

    private LegacyKeys() {}
}
