package dev.praetor.agent.config.key;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofSeconds;

import dev.praetor.gossip.swim.GossipTuning;
import java.time.Duration;
import java.util.List;

/** Settings for joining and running the gossip pools. */
public final class GossipKeys {

    static final KeyGroup KEYS = new KeyGroup("Gossip", Scope.LOCAL);

    public static final Key<List<String>> RETRY_JOIN =
            KEYS.strings("retry_join", List.of()).doc("Addresses or cloud auto-join entries for joining the LAN pool.");
    public static final Key<List<String>> RETRY_JOIN_WAN = KEYS.strings("retry_join_wan", List.of())
            .doc("Addresses or cloud auto-join entries for joining the WAN pool.");
    public static final Key<Duration> RETRY_INTERVAL = KEYS.duration(
                    "retry_interval", ofSeconds(30), "RetryJoinIntervalLAN")
            .nonPositive(NonPositive.ZERO)
            .doc("Delay between LAN join attempts. 0 means 1s.");
    public static final Key<Duration> RETRY_INTERVAL_WAN = KEYS.duration(
                    "retry_interval_wan", ofSeconds(30), "RetryJoinIntervalWAN")
            .nonPositive(NonPositive.ZERO)
            .doc("Delay between WAN join attempts. 0 means 1s.");
    public static final Key<Integer> RETRY_MAX = KEYS.integer("retry_max", 0, "RetryJoinMaxAttemptsLAN")
            .doc("LAN join retries before the agent exits. 0 means no limit.");
    public static final Key<Integer> RETRY_MAX_WAN = KEYS.integer("retry_max_wan", 0, "RetryJoinMaxAttemptsWAN")
            .doc("WAN join retries before the agent exits. 0 means no limit.");
    public static final Key<Boolean> REJOIN_AFTER_LEAVE = KEYS.flag("rejoin_after_leave", false, "RejoinAfterLeave")
            .doc("Rejoins known members at startup after a leave. Defaults to true after `init` or `join`.");
    public static final Key<Duration> RECONNECT_TIMEOUT = KEYS.duration(
                    "reconnect_timeout", ZERO, "ReconnectTimeoutLAN")
            .scope(Scope.AGREE)
            .nonPositive(NonPositive.UNCHANGED)
            .doc("Time until a failed LAN member is removed. 0 means 72h.");
    public static final Key<Duration> RECONNECT_TIMEOUT_WAN = KEYS.duration(
                    "reconnect_timeout_wan", ZERO, "ReconnectTimeoutWAN")
            .scope(Scope.AGREE)
            .nonPositive(NonPositive.UNCHANGED)
            .doc("Time until a failed WAN member is removed. 0 means 72h.");
    public static final Key<Duration> ADVERTISE_RECONNECT_TIMEOUT = KEYS.duration(
                    "advertise_reconnect_timeout", ZERO, "AdvertiseReconnectTimeout")
            .nonPositive(NonPositive.UNCHANGED)
            .doc("The `reconnect_timeout` that other members apply to this client agent.");
    public static final Key<List<String>> SERF_LAN_ALLOWED_CIDRS = KEYS.strings(
                    "serf_lan_allowed_cidrs", List.of(), "SerfAllowedCIDRsLAN")
            .scope(Scope.AGREE)
            .doc("Networks that may join the LAN pool. Empty allows all.");
    public static final Key<List<String>> SERF_WAN_ALLOWED_CIDRS = KEYS.strings(
                    "serf_wan_allowed_cidrs", List.of(), "SerfAllowedCIDRsWAN")
            .scope(Scope.AGREE)
            .doc("Networks that may join the WAN pool. Empty allows all.");
    public static final Key<String> ENCRYPT =
            KEYS.text("encrypt", "").seed("run praetor keyring").doc("Initial gossip key, from `praetor keygen`.");
    public static final Key<Boolean> ENCRYPT_VERIFY_INCOMING = KEYS.flag(
                    "encrypt_verify_incoming", true, "StaticRuntimeConfig.EncryptVerifyIncoming")
            .scope(Scope.AGREE)
            .doc("Rejects plaintext gossip if a key is set.");
    public static final Key<Boolean> ENCRYPT_VERIFY_OUTGOING = KEYS.flag(
                    "encrypt_verify_outgoing", true, "StaticRuntimeConfig.EncryptVerifyOutgoing")
            .scope(Scope.AGREE)
            .doc("Encrypts outgoing gossip if a key is set.");
    public static final Key<Boolean> DISABLE_KEYRING_FILE = KEYS.flag(
                    "disable_keyring_file", false, "DisableKeyringFile")
            .inDev(true)
            .doc("Keeps gossip keys in memory only.");
    public static final Key<Boolean> DISABLE_COORDINATES = KEYS.flag("disable_coordinates", false, "DisableCoordinates")
            .doc("Stops reporting the node's network coordinate.");
    public static final Key<Boolean> LAN_ENABLED = KEYS.flag("gossip_lan.enabled", true)
            .doc("If false, a client agent [sends heartbeats](../operate/setup/without-gossip.md) to the servers"
                    + " instead of gossiping.");
    public static final Tuning LAN = new Tuning(KEYS, "gossip_lan.", "GossipLAN", GossipTuning.LAN);
    public static final Tuning WAN = new Tuning(KEYS, "gossip_wan.", "GossipWAN", GossipTuning.WAN);

    /** The timing settings of one pool. */
    public static final class Tuning {

        public final Key<Duration> gossipInterval;
        public final Key<Integer> gossipNodes;
        public final Key<Integer> retransmitMultiplier;
        public final Key<Duration> probeInterval;
        public final Key<Duration> probeTimeout;
        public final Key<Integer> suspicionMultiplier;

        private Tuning(KeyGroup keys, String block, String field, GossipTuning defaults) {
            GossipTuning dev = defaults.development();
            gossipInterval = keys.duration(
                            block + "gossip_interval", defaults.gossipInterval(), field + "GossipInterval")
                    .inDev(dev.gossipInterval())
                    .nonPositive(NonPositive.ZERO)
                    .doc("Interval between gossip rounds. With 0, messages travel only with probes and full syncs.");
            gossipNodes = keys.integer(block + "gossip_nodes", defaults.gossipNodes(), field + "GossipNodes")
                    .doc("Members to contact in each round.");
            retransmitMultiplier = keys.integer(
                            block + "retransmit_mult", defaults.retransmitMultiplier(), field + "RetransmitMult")
                    .doc("Scales how often a message is repeated.");
            probeInterval = keys.duration(block + "probe_interval", defaults.probeInterval(), field + "ProbeInterval")
                    .inDev(dev.probeInterval())
                    .nonPositive(NonPositive.ZERO)
                    .doc("Interval between failure probes. With 0, this agent probes no members.");
            probeTimeout = keys.duration(block + "probe_timeout", defaults.probeTimeout(), field + "ProbeTimeout")
                    .inDev(dev.probeTimeout())
                    .nonPositive(NonPositive.ZERO)
                    .doc("Time to wait for the response to a probe.");
            suspicionMultiplier = keys.integer(
                            block + "suspicion_mult", defaults.suspicionMultiplier(), field + "SuspicionMult")
                    .inDev(dev.suspicionMultiplier())
                    .doc("Scales the time until a suspected member is marked as failed.");
        }
    }

    private GossipKeys() {}
}
