package dev.praetor.agent.config;

import dev.praetor.agent.config.key.AclKeys;
import dev.praetor.agent.config.key.AllKeys;
import dev.praetor.agent.config.key.AuditKeys;
import dev.praetor.agent.config.key.DnsKeys;
import dev.praetor.agent.config.key.EnrollmentKeys;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.config.key.HttpKeys;
import dev.praetor.agent.config.key.IgnoredKeys;
import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.Kind;
import dev.praetor.agent.config.key.LogKeys;
import dev.praetor.agent.config.key.MeshKeys;
import dev.praetor.agent.config.key.NonPositive;
import dev.praetor.agent.config.key.RpcKeys;
import dev.praetor.agent.config.key.ServerKeys;
import dev.praetor.agent.config.key.ServiceKeys;
import dev.praetor.agent.config.key.TelemetryKeys;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.socket.Subnet;
import dev.praetor.model.join.ClusterAuthority;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Rules whose violations are reported in one error, in Consul's order (marked in config.md 10.1). Errors in definitions
 * and addresses come first. Not thread-safe.
 */
final class CollectedRules {

    /** Checked by {@link HistoryConfig} and {@link AuditConfig}, which have their own messages. */
    private static final Set<Key<?>> CHECKED_ELSEWHERE = Set.of(ServerKeys.HISTORY_MAX_AGE, AuditKeys.ROTATE_DURATION);

    private final Set<Key<?>> checked = new HashSet<>(CHECKED_ELSEWHERE);
    private final Settings settings;
    private final List<String> collected;

    CollectedRules(Settings settings, List<String> collected) {
        this.settings = settings;
        this.collected = collected;
    }

    /** Consul reports these errors before those in definitions, and in the order of the files. */
    void checkServiceTtls() {
        Settings.mapOf(settings.find(DnsKeys.SERVICE_TTL))
                .forEach((service, ttl) -> duration(
                        DnsKeys.SERVICE_TTL + "[" + GoQuote.quote(service) + "]", String.valueOf(ttl), collected));
    }

    void check() {
        for (GossipKeys.Tuning pool : List.of(GossipKeys.LAN, GossipKeys.WAN)) {
            for (Key<Duration> key : List.of(pool.gossipInterval, pool.probeInterval, pool.probeTimeout)) {
                // Consul's message also has two dots.
                duration(key, key.name().replace(".", ".."));
            }
        }
        durations(
                AclKeys.POLICY_TTL,
                AclKeys.TOKEN_TTL,
                AclKeys.ROLE_TTL,
                ServerKeys.LAST_CONTACT_THRESHOLD,
                ServerKeys.SERVER_STABILIZATION_TIME,
                DnsKeys.MAX_STALE,
                DnsKeys.NODE_TTL);
        recursorStrategy();
        duration(DnsKeys.RECURSOR_TIMEOUT, "recursor_timeout");
        durations(DnsKeys.CACHE_MAX_AGE);
        for (String range : settings.get(HttpKeys.ALLOW_WRITE_HTTP_FROM)) {
            if (Subnet.parse(range) == null) {
                String advice =
                        Cidr.isValid(range) ? "; use IPv4 notation without leading zeros, such as 10.0.0.0/8" : "";
                collected.add("allow_write_http_from: invalid cidr: " + range + advice);
            }
        }
        duration(TelemetryKeys.PROMETHEUS_RETENTION_TIME, "prometheus_retention_time");
        durations(
                GossipKeys.ADVERTISE_RECONNECT_TIMEOUT,
                ServiceKeys.CHECK_UPDATE_INTERVAL,
                HttpKeys.DEFAULT_QUERY_TIME,
                HttpKeys.DISCOVERY_MAX_STALE);
        atLeast(RpcKeys.GRPC_KEEPALIVE_INTERVAL, Duration.ofSeconds(1));
        atLeast(RpcKeys.GRPC_KEEPALIVE_TIMEOUT, Duration.ofSeconds(1));
        durations(
                HttpKeys.HTTPS_HANDSHAKE_TIMEOUT,
                ServerKeys.LEAVE_DRAIN_TIME,
                LogKeys.ROTATE_DURATION,
                HttpKeys.MAX_QUERY_TIME,
                MeshKeys.PRIMARY_GATEWAYS_INTERVAL,
                RpcKeys.HANDSHAKE_TIMEOUT,
                RpcKeys.HOLD_TIMEOUT,
                RpcKeys.CLIENT_TIMEOUT,
                ServerKeys.RAFT_SNAPSHOT_INTERVAL,
                IgnoredKeys.VERIFICATION_INTERVAL,
                GossipKeys.RECONNECT_TIMEOUT,
                GossipKeys.RECONNECT_TIMEOUT_WAN);
        durations(HttpKeys.READ_HEADER_TIMEOUT, HttpKeys.READ_TIMEOUT, HttpKeys.WRITE_TIMEOUT, HttpKeys.IDLE_TIMEOUT);
        requestLimits();
        durations(GossipKeys.RETRY_INTERVAL, GossipKeys.RETRY_INTERVAL_WAN);
        atLeast(EnrollmentKeys.CERT_TTL, ClusterAuthority.MIN_CERT_TTL);
        atLeast(ServerKeys.SERVER_REJOIN_AGE_MAX, Duration.ofHours(6));
        // The remaining durations are reported in declaration order.
        for (Key<?> key : AllKeys.current()) {
            if (key.kind() == Kind.DURATION && !checked.contains(key)) {
                durations(key);
            }
        }
    }

    private void recursorStrategy() {
        String strategy = settings.get(DnsKeys.RECURSOR_STRATEGY);
        if (!strategy.isEmpty() && !strategy.equals("sequential") && !strategy.equals("random")) {
            collected.add("dns_config.recursor_strategy: invalid strategy: " + GoQuote.quote(strategy));
        }
    }

    private void requestLimits() {
        String mode = settings.get(RpcKeys.REQUEST_LIMITS_MODE);
        if (!List.of("disabled", "permissive", "enforcing").contains(mode)) {
            collected.add("limits.request_limits.mode: invalid mode: " + GoQuote.quote(mode)
                    + "; use \"disabled\", \"permissive\" or \"enforcing\"");
        }
    }

    private void durations(Key<?>... keys) {
        for (Key<?> key : keys) {
            duration(key, key.name());
        }
    }

    private void duration(Key<?> key, String displayName) {
        if (!isValidDuration(key, displayName) || !AllKeys.isSupported(key)) {
            return;
        }
        Duration value = (Duration) settings.get(key);
        String prefix = key + ": duration '" + settings.asWritten(key) + "' ";
        if (key.nonPositive() == NonPositive.REJECTED && !value.isPositive()) {
            collected.add(prefix + "must be positive");
        } else if (key.nonPositive() == NonPositive.ONLY_ZERO && value.isNegative()) {
            collected.add(prefix + "cannot be negative");
        }
    }

    /** Reports a syntax error. Returns false if there is one, or if the key is not set. */
    private boolean isValidDuration(Key<?> key, String displayName) {
        checked.add(key);
        if (!settings.has(key)) {
            return false;
        }
        int errors = collected.size();
        duration(displayName, settings.asWritten(key), collected);
        return collected.size() == errors;
    }

    /** Validates a duration and adds any error under the given display name. */
    static void duration(String displayName, String text, List<String> errors) {
        try {
            GoDuration.parse(text);
        } catch (GoParseException e) {
            errors.add(displayName + ": invalid duration: " + GoQuote.quote(text) + ": " + e.getMessage());
        }
    }

    /** An invalid duration is treated as zero, so it produces two errors. */
    private void atLeast(Key<Duration> key, Duration min) {
        isValidDuration(key, key.name());
        if (settings.has(key) && settings.get(key).compareTo(min) < 0) {
            collected.add(key + ": duration '" + settings.asWritten(key) + "' cannot be less than: "
                    + GoDuration.format(min));
        }
    }
}
