package dev.praetor.agent.config.key;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;

import dev.praetor.model.heartbeat.HeartbeatTimings;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.protocol.settings.CleanupSettings;
import dev.praetor.protocol.settings.HistorySettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Settings for Raft, autopilot, history and scheduled snapshots. */
public final class ServerKeys {

    static final KeyGroup KEYS = new KeyGroup("Servers", Scope.AGREE);
    private static final KeyGroup RELOADABLE = KEYS.reloadable();
    private static final String SET_AUTOPILOT = "run praetor operator autopilot set-config";
    private static final String RESIZE = "join or remove servers";
    private static final AutopilotConfig AUTOPILOT = AutopilotConfig.DEFAULT;
    private static final HistorySettings HISTORY = HistorySettings.DEFAULT;

    public static final Key<Boolean> BOOTSTRAP =
            KEYS.flag("bootstrap", false).seed(RESIZE).doc("Lets this server start a cluster by itself.");
    public static final Key<Integer> BOOTSTRAP_EXPECT = KEYS.integer("bootstrap_expect", 0)
            .seed(RESIZE)
            .doc("Number of servers to wait for before the first leader election.");
    public static final Key<Boolean> READ_REPLICA = KEYS.flag("read_replica", false, "ReadReplica")
            .alias("non_voting_server")
            .scope(Scope.LOCAL)
            .doc("Runs the server as a [read replica](../operate/setup/redundancy.md), which never votes.");
    public static final Key<Boolean> MIGRATE_FROM_CONSUL = KEYS.flag("migration.from_consul", false)
            .scope(Scope.LOCAL)
            .doc("Starts a new server as a standby that can [take over](../migrate/overview.md) from Consul's"
                    + " servers.");
    public static final Key<Duration> SERVER_REJOIN_AGE_MAX = KEYS.duration(
                    "server_rejoin_age_max", ofDays(7), "ServerRejoinAgeMax")
            .scope(Scope.LOCAL)
            .doc("Longest downtime after which a server may rejoin. At least 6h.");
    public static final Key<Duration> SESSION_TTL_MIN = KEYS.duration("session_ttl_min", ofSeconds(10), "SessionTTLMin")
            .nonPositive(NonPositive.ZERO)
            .doc("Shortest TTL that a session may have.");
    public static final Key<Duration> REPLICA_CHECK_INTERVAL = KEYS.duration(
                    "replica_check_interval", Duration.ofHours(1))
            .scope(Scope.LOCAL)
            .nonPositive(NonPositive.ZERO)
            .inDev(Duration.ZERO)
            .doc("Interval between [comparisons of the servers' states](../operate/maintenance/replica-check.md)"
                    + " while this server leads. 0 turns the automatic ones off.");
    public static final Key<Integer> RAFT_MULTIPLIER = RELOADABLE
            .integer("performance.raft_multiplier", 5)
            .inDev(1)
            .doc("Scales the Raft timeouts, from 1 (fastest failover) to 10.");
    public static final Key<Duration> LEAVE_DRAIN_TIME = KEYS.duration(
                    "performance.leave_drain_time", ofSeconds(5), "LeaveDrainTime")
            .scope(Scope.LOCAL)
            .nonPositive(NonPositive.ZERO)
            .doc("Time for which a leaving server keeps serving requests.");
    public static final Key<Integer> RAFT_PROTOCOL =
            KEYS.integer("raft_protocol", 3, "RaftProtocol").doc("Must be 3.");
    public static final Key<Duration> RAFT_SNAPSHOT_INTERVAL = RELOADABLE
            .duration("raft_snapshot_interval", ofSeconds(30), "RaftSnapshotInterval")
            .scope(Scope.LOCAL)
            .nonPositive(NonPositive.DEFAULT)
            .doc("Interval between checks of `raft_snapshot_threshold`. 0 selects the default.");
    public static final Key<Long> RAFT_SNAPSHOT_THRESHOLD = RELOADABLE
            .number("raft_snapshot_threshold", 16_384, "RaftSnapshotThreshold")
            .scope(Scope.LOCAL)
            .doc("Number of new log entries that triggers a Raft snapshot.");
    public static final Key<Long> RAFT_TRAILING_LOGS = RELOADABLE
            .number("raft_trailing_logs", 0, "RaftTrailingLogs")
            .scope(Scope.LOCAL)
            .doc("Minimum number of log entries to [retain](#raft-log-retention).");
    public static final Key<Boolean> CLEANUP_DEAD_SERVERS = KEYS.flag(
                    "autopilot.cleanup_dead_servers", AUTOPILOT.cleanupDeadServers(), "AutopilotCleanupDeadServers")
            .seed(SET_AUTOPILOT)
            .doc("Removes failed servers.");
    public static final Key<Duration> LAST_CONTACT_THRESHOLD = KEYS.duration(
                    "autopilot.last_contact_threshold",
                    AUTOPILOT.lastContactThreshold(),
                    "AutopilotLastContactThreshold")
            .seed(SET_AUTOPILOT)
            .nonPositive(NonPositive.ZERO)
            .doc("Time without leader contact after which a server is unhealthy.");
    public static final Key<Long> MAX_TRAILING_LOGS = KEYS.number(
                    "autopilot.max_trailing_logs", AUTOPILOT.maxTrailingLogs(), "AutopilotMaxTrailingLogs")
            .seed(SET_AUTOPILOT)
            .doc("Number of log entries by which a healthy server may lag.");
    public static final Key<Long> MIN_QUORUM = KEYS.unsigned(
                    "autopilot.min_quorum", AUTOPILOT.minQuorum(), "AutopilotMinQuorum")
            .seed(SET_AUTOPILOT)
            .doc("Number of voters that dead server cleanup must leave.");
    public static final Key<Duration> SERVER_STABILIZATION_TIME = KEYS.duration(
                    "autopilot.server_stabilization_time",
                    AUTOPILOT.serverStabilizationTime(),
                    "AutopilotServerStabilizationTime")
            .seed(SET_AUTOPILOT)
            .nonPositive(NonPositive.ZERO)
            .doc("Time for which a new server must be healthy before it votes.");
    public static final Key<String> REDUNDANCY_ZONE_TAG = KEYS.text(
                    "autopilot.redundancy_zone_tag", "", "AutopilotRedundancyZoneTag")
            .seed(SET_AUTOPILOT)
            .doc("The `node_meta` key that names a server's [redundancy zone](../operate/setup/redundancy.md).");
    public static final Key<Duration> HEARTBEAT_TIMEOUT = RELOADABLE
            .duration("heartbeat_timeout", HeartbeatTimings.DEFAULT.timeout())
            .scope(Scope.CLUSTER)
            .doc("Time within which a dead [agent without gossip](../operate/setup/without-gossip.md) turns"
                    + " critical. From 5s to 10m.");
    public static final Key<Duration> FAILED_NODE_AFTER = RELOADABLE
            .duration("cleanup.failed_node_after", CleanupSettings.DEFAULT.failedNodeAfter())
            .nonPositive(NonPositive.ONLY_ZERO)
            .scope(Scope.CLUSTER)
            .doc("Time after which the leader removes a failed client agent. At least 5s, or 0s to disable cleanup.");
    public static final Key<Double> MAX_FAILED_SHARE = RELOADABLE
            .decimal("cleanup.max_failed_share", CleanupSettings.DEFAULT.maxFailedShare())
            .scope(Scope.CLUSTER)
            .doc("Share of failed client agents, from 0 to 1, above which cleanup pauses.");

    public static final Key<List<Map<String, Object>>> KEY_RULES = RELOADABLE
            .objects("key_rules", Kind.OBJECTS)
            .scope(Scope.CLUSTER)
            .doc("[Syntax checks and size limits](../develop/key-rules.md) for KV prefixes.");
    public static final Key<String> RULE_PREFIX = RELOADABLE
            .text("key_rules[].prefix", "")
            .scope(Scope.CLUSTER)
            .doc("Ends with a slash, or is empty for all keys. Required.");
    public static final Key<Boolean> RULE_VALIDATE = RELOADABLE
            .flag("key_rules[].validate", false)
            .scope(Scope.CLUSTER)
            .doc("Rejects values with invalid syntax. If it is not set, an enclosing prefix decides.");
    public static final Key<List<String>> RULE_FORMATS = RELOADABLE
            .strings("key_rules[].formats", List.of())
            .scope(Scope.CLUSTER)
            .doc("[Patterns that select a format](syntax-checks.md#select-a-format), such as `data=yaml`.");
    public static final Key<Long> RULE_MAX_BYTES = RELOADABLE
            .number("key_rules[].max_bytes", 0)
            .scope(Scope.CLUSTER)
            .doc("Limit on the memory of the keys under the prefix. Omit it for no limit.");

    public static final Key<Boolean> HISTORY_ENABLED =
            KEYS.flag("history.enabled", true).doc("Records changes in the history journal.");
    public static final Key<Duration> HISTORY_MAX_AGE =
            KEYS.duration("history.max_age", HISTORY.maxAge()).doc("Retention time of the journal. At least 1s.");
    public static final Key<Long> HISTORY_MAX_BYTES = KEYS.number("history.max_bytes", HISTORY.maxBytes())
            .inDev(HistorySettings.IN_MEMORY.maxBytes())
            .scope(Scope.LOCAL)
            .doc("Size limit for each of the journal's [three groups](../operate/maintenance/history-retention.md)."
                    + " At least 64 KiB. With `-dev`, the default is at most 1/32 of the heap.");
    public static final Key<List<String>> HISTORY_EXCLUDE_PREFIXES = RELOADABLE
            .strings(HistorySettings.EXCLUDE_PREFIXES, HISTORY.excludePrefixes())
            .scope(Scope.CLUSTER)
            .doc("KV prefixes to exclude from the journal, besides the default ones. `!vault/` records that one.");
    public static final Key<Map<String, Object>> SNAPSHOT_AGENT = RELOADABLE
            .object("snapshot_agent", Kind.ANY)
            .secret()
            .scope(Scope.CLUSTER)
            .doc("Configures [scheduled snapshots](../operate/maintenance/scheduled-snapshots.md).");

    private ServerKeys() {}
}
