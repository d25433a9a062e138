package dev.praetor.agent.config.key;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Settings for the DNS interface. */
public final class DnsKeys {

    static final KeyGroup KEYS = new KeyGroup("DNS", Scope.LOCAL);
    private static final KeyGroup RELOADABLE = KEYS.reloadable();

    public static final Key<String> DOMAIN = KEYS.text("domain", "consul.", "DNSDomain", "TLS.Domain")
            .scope(Scope.AGREE)
            .doc("Domain that the agent serves.");
    public static final Key<String> ALT_DOMAIN =
            KEYS.text("alt_domain", "", "DNSAltDomain").doc("A second domain with the same records.");
    public static final Key<List<String>> RECURSORS =
            RELOADABLE.strings("recursors", List.of()).doc("Upstream DNS servers for other domains.");
    public static final Key<String> RECURSOR_STRATEGY = RELOADABLE
            .text("dns_config.recursor_strategy", "sequential", "DNSRecursorStrategy")
            .doc("Order in which recursors are tried: `sequential` or `random`.");
    public static final Key<Duration> RECURSOR_TIMEOUT = RELOADABLE
            .duration("dns_config.recursor_timeout", ofSeconds(2), "DNSRecursorTimeout")
            .nonPositive(NonPositive.DEFAULT)
            .doc("Timeout for each recursor. 0 selects the default.");
    public static final Key<Boolean> ALLOW_STALE =
            RELOADABLE.flag("dns_config.allow_stale", true, "DNSAllowStale").doc("Lets followers serve lookups.");
    public static final Key<Duration> MAX_STALE = RELOADABLE
            .duration("dns_config.max_stale", ofDays(3650), "DNSMaxStale")
            .nonPositive(NonPositive.ZERO)
            .doc("Maximum age of a stale result.");
    public static final Key<Duration> NODE_TTL = RELOADABLE
            .duration("dns_config.node_ttl", ZERO, "DNSNodeTTL")
            .nonPositive(NonPositive.ZERO)
            .doc("TTL of node records.");
    public static final Key<Map<String, String>> SERVICE_TTL = RELOADABLE
            .pairs("dns_config.service_ttl")
            .doc("TTLs by service name, or by prefix followed by `*`. The longest prefix wins.");
    public static final Key<Boolean> ONLY_PASSING = RELOADABLE
            .flag("dns_config.only_passing", false, "DNSOnlyPassing")
            .doc("Also omits instances in the warning state.");
    public static final Key<Integer> A_RECORD_LIMIT = RELOADABLE
            .integer("dns_config.a_record_limit", 0, "DNSARecordLimit")
            .doc("Addresses per response. 0 means no limit.");
    public static final Key<Integer> UDP_ANSWER_LIMIT = RELOADABLE
            .integer("dns_config.udp_answer_limit", 3, "DNSUDPAnswerLimit")
            .doc("Answers per UDP response, unless EDNS allows more than 512 bytes.");
    public static final Key<Boolean> ENABLE_TRUNCATE = RELOADABLE
            .flag("dns_config.enable_truncate", false, "DNSEnableTruncate")
            .doc("Sets the TC flag on truncated responses.");
    public static final Key<Boolean> DISABLE_COMPRESSION = RELOADABLE
            .flag("dns_config.disable_compression", false, "DNSDisableCompression")
            .doc("Writes names without compression.");
    public static final Key<Boolean> NODE_META_TXT = RELOADABLE
            .flag("dns_config.enable_additional_node_meta_txt", true, "DNSNodeMetaTXT")
            .doc("Adds node metadata to responses as TXT records.");
    public static final Key<Boolean> USE_CACHE =
            RELOADABLE.flag("dns_config.use_cache", false, "DNSUseCache").doc("Serves lookups from the agent cache.");
    public static final Key<Duration> CACHE_MAX_AGE = RELOADABLE
            .duration("dns_config.cache_max_age", ZERO, "DNSCacheMaxAge")
            .nonPositive(NonPositive.ZERO)
            .doc("Maximum age of a cached result. 0 means no limit.");
    public static final Key<Long> SOA_REFRESH =
            RELOADABLE.unsigned("dns_config.soa.refresh", 3600).doc("SOA refresh interval, in seconds.");
    public static final Key<Long> SOA_RETRY =
            RELOADABLE.unsigned("dns_config.soa.retry", 600).doc("SOA retry interval, in seconds.");
    public static final Key<Long> SOA_EXPIRE =
            RELOADABLE.unsigned("dns_config.soa.expire", 86_400).doc("SOA expiry time, in seconds.");
    public static final Key<Long> SOA_MIN_TTL =
            RELOADABLE.unsigned("dns_config.soa.min_ttl", 0).doc("TTL of negative responses, in seconds.");

    private DnsKeys() {}
}
