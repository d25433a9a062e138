package dev.praetor.model.doctor;

import java.util.List;
import java.util.Locale;

/**
 * Everything that {@code doctor} can find wrong. Problems of one level are reported in this order, so a problem that
 * can lead to another comes before it. A comment names the problem's subjects, if it has any.
 */
public enum Problem {
    DISK_FULL("disk", "fail"),
    /** The servers. The same holds for the next two. */
    DISK_STALLED("disk", "fail"),
    REPAIR_REQUESTED("disk", "fail"),
    DATA_DAMAGED("disk", "fail"),
    CA_EXPIRED("certificates", "fail"),
    /** The setting, unless the agent renews the file itself. The same holds for the next two. */
    RPC_CERTIFICATE_EXPIRED("certificates", "fail"),
    CERTIFICATE_EXPIRED("certificates", "fail"),
    CERTIFICATE_NOT_YET_VALID("certificates", "fail"),
    HISTORIES_CONFLICT("replicas", "fail"),
    HEARTBEATS_FAILING("membership", "fail"),
    NO_SERVER_KNOWN("leader", "fail"),
    SERVERS_UNREACHABLE("leader", "fail"),
    NOT_JOINED("leader", "fail"),
    /** The lost servers, or none if all respond and too many are damaged. */
    QUORUM_LOST("leader", "fail"),
    /** The lost servers, or none if the cluster has gone on without this server. */
    RECOVERY_BLOCKED("leader", "fail"),
    /** The responding voters that block the election, or none if it can succeed. */
    NO_LEADER("leader", "fail"),
    /** The voters that store no entries, or none if the others are a quorum. */
    LEADER_CANNOT_COMMIT("leader", "fail"),
    REPLICAS_DISPUTED("replicas", "fail"),
    /** The servers. */
    REPLICA_DIFFERS("replicas", "fail"),
    GOSSIP_ISOLATED("membership", "fail"),
    /** The standbys. */
    STANDBY_MISMATCH("migration", "fail"),
    MIGRATION_CONFLICT("migration", "fail"),
    MIGRATION_PAUSED("migration", "fail"),
    /** The server with the smallest heap. */
    STORE_FULL("store", "fail"),
    CA_EXPIRY_IMMINENT("certificates", "fail"),
    MESH_CA_INVALID("certificates", "fail"),
    PRIMARY_UNREACHABLE("federation", "fail"),
    REPLICATION_STOPPED("federation", "fail"),
    MESH_CA_FAILING("certificates", "fail"),
    /** The peers. */
    PEERING_FAILING("peering", "fail"),

    SERVERS_NOT_CHECKED("leader", "warn"),
    HEARTBEAT_TOKEN_REJECTED("membership", "warn"),
    /** The servers. The same holds for the next one. */
    DATA_SET_ASIDE("disk", "warn"),
    RAFT_SNAPSHOT_FAILING("disk", "warn"),
    CLOCK_SKEW("clock", "warn"),
    CLIENT_JVM_OPTIONS("runtime", "warn"),
    /** The server with the smallest heap. */
    STORE_FILLING("store", "warn"),
    ENTRIES_FAILING("entries", "warn"),
    PREFIX_FULL("keys", "warn"),
    INVALID_VALUES("keys", "warn"),
    CONFIG_REJECTED("app-config", "warn"),
    CONFIG_PENDING("app-config", "warn"),
    LONG_GC_PAUSE("gc", "warn"),
    /** The voters that do not respond. */
    VOTERS_DOWN("quorum", "warn"),
    /** The servers. */
    SERVER_MISSING("quorum", "warn"),
    TOO_FEW_SERVERS("quorum", "warn"),
    /** The agents that are too old to work with this release. */
    VERSIONS_DIFFER("versions", "warn"),
    UPGRADE_UNFINISHED("upgrade", "warn"),
    STANDBY("migration", "warn"),
    TAKEOVER_UNVERIFIED("migration", "warn"),
    /** The Consul servers that have stopped. The same holds for the next one. */
    CONSUL_SERVERS_IN_USE("migration", "warn"),
    CONSUL_SERVERS_REMAIN("migration", "warn"),
    AGENTLESS_SUSPENDED("settings", "warn"),
    /** Precedes the next ones, whose first advice would delete the new keys. */
    BACKUP_KEYS_UNLISTED("backup", "warn"),
    SETTINGS_DIFFER("settings", "warn"),
    SETTING_OVERRIDDEN("settings", "warn"),
    SETTING_NOT_RESTORED("settings", "warn"),
    SETTING_UNUSABLE("settings", "warn"),
    /** The servers. */
    SERVER_NOT_REVOKED("certificates", "warn"),
    /** The nodes that it waits for and that are not running. */
    CA_ROTATION_UNFINISHED("certificates", "warn"),
    CA_EXPIRING("certificates", "warn"),
    /** The setting. */
    CERTIFICATE_EXPIRING("certificates", "warn"),
    MESH_ROOT_EXPIRING("certificates", "warn"),
    GATEWAY_CERTIFICATE_EXPIRING("certificates", "warn"),
    RENEWAL_FAILING("certificates", "warn"),
    /** The kinds of token. The same holds for the next one. */
    AGENT_TOKEN_REJECTED("acl", "warn"),
    AGENT_TOKEN_EXPIRING("acl", "warn"),
    /** Their servers in the WAN pool. */
    DATACENTER_UNREACHABLE("federation", "warn"),
    /** The local servers that cannot reach a datacenter. */
    SERVER_WITHOUT_ROUTE("federation", "warn"),
    /** The peers. */
    PEERING_TERMINATED("peering", "warn"),
    JAVA_VULNERABLE("runtime", "warn"),
    /** The missing settings. */
    TLS_NOT_REQUIRED("tls", "warn"),
    GOSSIP_UNENCRYPTED("gossip", "warn"),
    GOSSIP_ENCRYPTION_OPTIONAL("gossip", "warn"),
    ACLS_DISABLED("acl", "warn"),
    POLICY_RESTRICTION_IGNORED("policies", "warn"),
    /** The settings that would confirm it. */
    DENIES_AS_SERVERS_DO("defaults", "warn"),
    MESH_DENIES_WITHOUT_ACLS("intentions", "warn"),
    EXPORT_DENIED("exports", "warn"),
    /** The directory. */
    MEMBERSHIP_NOT_STORED("membership", "warn"),
    /** The configuration directory. */
    NO_GRPC_PORT("grpc", "warn"),
    /** The configuration directory, if this agent is affected. */
    GRPC_CLOSED_TO_PEERS("grpc", "warn"),
    REGISTRATION_REJECTED("registrations", "warn"),
    NODE_UPDATE_REJECTED("registrations", "warn"),
    /** The proxies' IDs. The same holds for the next one. */
    PROXY_DENIED("proxies", "warn"),
    PROXY_DISCONNECTED("proxies", "warn"),
    /** The proxies' IDs. */
    PROXY_OUTDATED("proxies", "warn"),
    DNS_USES_LAST_RESULTS("dns", "warn"),
    /** The kind of token, if the agent has its own for DNS. */
    DNS_WITHOUT_TOKEN("dns", "warn"),
    DNS_MISSES_AGENTLESS("dns", "warn"),
    /** The quoted key or prefix, if the caller may see it. */
    HISTORY_DOMINATED("history", "warn"),
    /** The servers that set {@code embedded = false}. */
    BACKUP_SERVER_UNREADY("backup", "warn"),
    BACKUP_OVERDUE("backup", "warn"),
    NO_BACKUP("backup", "warn");

    private final String check;
    private final String level;

    Problem(String check, String level) {
        this.check = check;
        this.level = level;
    }

    public String check() {
        return check;
    }

    public String level() {
        return level;
    }

    /** Returns the name in the API, such as {@code quorum-lost}. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public Observation observed(String message, String... subjects) {
        return observed(message, List.of(subjects));
    }

    public Observation observed(String message, List<String> subjects) {
        return new Observation(check, this, message, subjects);
    }

    /**
     * Returns whether this warning concerns a risk or a choice of setup, while nothing has failed. Every other problem
     * also counts for {@code status} and the web UI.
     */
    public boolean isAdvisory() {
        return switch (this) {
            // Hardening and unused features.
            case TOO_FEW_SERVERS,
                    SERVER_NOT_REVOKED,
                    NO_BACKUP,
                    BACKUP_SERVER_UNREADY,
                    BACKUP_KEYS_UNLISTED,
                    TLS_NOT_REQUIRED,
                    GOSSIP_UNENCRYPTED,
                    GOSSIP_ENCRYPTION_OPTIONAL,
                    ACLS_DISABLED,
                    POLICY_RESTRICTION_IGNORED,
                    DENIES_AS_SERVERS_DO,
                    MESH_DENIES_WITHOUT_ACLS,
                    EXPORT_DENIED,
                    JAVA_VULNERABLE,
                    CLIENT_JVM_OPTIONS,
                    NO_GRPC_PORT,
                    GRPC_CLOSED_TO_PEERS,
                    DNS_WITHOUT_TOKEN,
                    DNS_MISSES_AGENTLESS,
                    SETTINGS_DIFFER,
                    SETTING_OVERRIDDEN,
                    SETTING_NOT_RESTORED,
                    INVALID_VALUES -> true;
            // Work in progress.
            case VERSIONS_DIFFER,
                    UPGRADE_UNFINISHED,
                    CA_ROTATION_UNFINISHED,
                    SERVERS_NOT_CHECKED,
                    STANDBY,
                    CONSUL_SERVERS_IN_USE,
                    CONSUL_SERVERS_REMAIN -> true;
            // The leader registers the node anyway, so many agents run without an agent token.
            case NODE_UPDATE_REJECTED -> true;
            // The built-in proxy never connects.
            case PROXY_DISCONNECTED -> true;
            default -> isEarlyWarning();
        };
    }

    /** Returns whether this advisory problem turns into a failure unless an operator acts. */
    public boolean isEarlyWarning() {
        return switch (this) {
            case STORE_FILLING,
                    PREFIX_FULL,
                    HISTORY_DOMINATED,
                    LONG_GC_PAUSE,
                    CA_EXPIRING,
                    CERTIFICATE_EXPIRING,
                    MESH_ROOT_EXPIRING,
                    GATEWAY_CERTIFICATE_EXPIRING,
                    AGENT_TOKEN_EXPIRING -> true;
            default -> false;
        };
    }

    boolean meansNoLeader() {
        return check.equals("leader") && level.equals("fail");
    }

    /** Returns whether this problem is to be expected while {@code cause} lasts, and so needs no fix of its own. */
    boolean followsFrom(Problem cause) {
        return switch (this) {
            case RPC_CERTIFICATE_EXPIRED, CERTIFICATE_EXPIRED -> cause == CA_EXPIRED;
            case NOT_JOINED -> cause == DATA_DAMAGED || cause == REPAIR_REQUESTED;
            case NO_SERVER_KNOWN -> cause == HEARTBEATS_FAILING;
            // A recovery would choose a side of the conflict.
            case QUORUM_LOST, RECOVERY_BLOCKED, NO_LEADER ->
                cause == CA_EXPIRED || cause == RPC_CERTIFICATE_EXPIRED || cause == HISTORIES_CONFLICT;
            case HEARTBEATS_FAILING, SERVERS_UNREACHABLE -> cause == CA_EXPIRED || cause == RPC_CERTIFICATE_EXPIRED;
            case GOSSIP_ISOLATED, MIGRATION_PAUSED, VOTERS_DOWN, TOO_FEW_SERVERS, PEERING_FAILING, PROXY_DISCONNECTED ->
                cause.meansNoLeader();
            case CONFIG_PENDING -> cause.meansNoLeader();
            case UPGRADE_UNFINISHED -> cause.meansNoLeader() || cause == VOTERS_DOWN || cause == VERSIONS_DIFFER;
            case PRIMARY_UNREACHABLE, DATACENTER_UNREACHABLE, SERVER_WITHOUT_ROUTE ->
                cause == CA_EXPIRED || cause == RPC_CERTIFICATE_EXPIRED;
            case REPLICATION_STOPPED -> cause == PRIMARY_UNREACHABLE;
            case MESH_CA_FAILING ->
                cause == MESH_CA_INVALID || cause == PRIMARY_UNREACHABLE || cause == REPLICATION_STOPPED;
            case MESH_ROOT_EXPIRING -> cause == MESH_CA_INVALID;
            // No certificate outlives its CA.
            case RENEWAL_FAILING ->
                cause.meansNoLeader()
                        || cause == CA_EXPIRED
                        || cause == CA_EXPIRY_IMMINENT
                        || cause == CA_EXPIRING
                        || cause == MESH_CA_INVALID;
            // A server that is behind, or a secondary that does not replicate, rejects valid tokens.
            case AGENT_TOKEN_REJECTED ->
                cause.meansNoLeader()
                        || cause == REPLICATION_STOPPED
                        || cause == HEARTBEATS_FAILING
                        || cause == HEARTBEAT_TOKEN_REJECTED;
            case REGISTRATION_REJECTED, NODE_UPDATE_REJECTED -> cause == STORE_FULL || cause == AGENT_TOKEN_REJECTED;
            case CA_EXPIRING -> cause == CA_ROTATION_UNFINISHED;
            // Only a leader that is in charge saves snapshots, and a restarted server sees no reports without one.
            case BACKUP_OVERDUE, NO_BACKUP ->
                cause.meansNoLeader()
                        || cause == STANDBY
                        || cause == STANDBY_MISMATCH
                        || (this == NO_BACKUP && cause == BACKUP_SERVER_UNREADY);
            default -> false;
        };
    }
}
