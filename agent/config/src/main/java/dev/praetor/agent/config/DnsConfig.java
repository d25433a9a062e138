package dev.praetor.agent.config;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * DNS settings (config.md section 3). The listen addresses are in {@link NetworkConfig#dns()}. Everything except the
 * domains is reloadable.
 *
 * @param domain with or without a trailing dot
 * @param altDomain an alternate domain, or empty
 * @param recursors upstream servers for other domains, as {@code host}, {@code host:port} or {@code [v6]:port}; the
 *     default port is 53, and host names are not resolved here
 * @param recursorStrategy the order in which recursors are tried
 * @param recursorTimeout the timeout per recursor; a negative value fails every query
 * @param allowStale whether any server may respond
 * @param maxStale the maximum age of a stale result
 * @param nodeTtl the TTL of node records, truncated to seconds
 * @param serviceTtls TTLs by service name, or by prefix followed by {@code *}; the longest prefix wins
 * @param onlyPassing whether to also exclude instances in the warning state
 * @param aRecordLimit the maximum number of addresses per response; 0 for no limit; never negative
 * @param udpAnswerLimit the number of answers in a 512-byte UDP response; never negative
 * @param enableTruncate whether truncated responses set the TC flag
 * @param disableCompression whether to disable name compression
 * @param soa the SOA timers
 * @param nodeMetaTxt whether to add node metadata as TXT records
 * @param useCache whether to use the agent cache
 * @param cacheMaxAge the maximum age of cached results; 0 for no limit
 */
public record DnsConfig(
        String domain,
        String altDomain,
        List<String> recursors,
        RecursorStrategy recursorStrategy,
        Duration recursorTimeout,
        boolean allowStale,
        Duration maxStale,
        Duration nodeTtl,
        Map<String, Duration> serviceTtls,
        boolean onlyPassing,
        int aRecordLimit,
        int udpAnswerLimit,
        boolean enableTruncate,
        boolean disableCompression,
        Soa soa,
        boolean nodeMetaTxt,
        boolean useCache,
        Duration cacheMaxAge) {

    /** The order in which recursors are tried. */
    public enum RecursorStrategy {
        /** As configured. */
        SEQUENTIAL,

        /** Shuffled for each query. */
        RANDOM
    }

    /** The SOA timers in seconds, as unsigned 32-bit values. */
    public record Soa(long refresh, long retry, long expire, long minimumTtl) {}
}
