package dev.praetor.agent.dns;

import dev.praetor.agent.dns.message.DnsName;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The DNS server's settings (config.md section 3: {@code domain}, {@code alt_domain}, {@code recursors} and
 * {@code dns_config}). Immutable; replaced on reload.
 *
 * @param datacenter this agent's datacenter
 * @param wanAddresses {@code translate_wan_addrs}: whether to return WAN addresses for other datacenters; default
 *     false
 * @param domain default {@code consul.}
 * @param altDomain the alternate domain, or {@code null}
 * @param nodeTtl in seconds; default 0
 * @param serviceTtls default 0 for all services
 * @param onlyPassing whether to also exclude instances in the warning state; default false
 * @param addressLimit the maximum number of A and AAAA records for a service; 0, the default, for no limit
 * @param udpAnswerLimit the maximum number of records in a UDP response limited to 512 bytes; default 3
 * @param truncationFlag whether truncated responses set the TC flag; default false
 * @param compress default true
 * @param metaInAdditional whether to add node metadata as TXT records; default true
 * @param staleness the consistency settings for catalog reads
 * @param soa the SOA timers
 * @param recursion the recursors for names outside the domains
 */
public record DnsSettings(
        String datacenter,
        boolean wanAddresses,
        DnsName domain,
        @Nullable DnsName altDomain,
        int nodeTtl,
        ServiceTtls serviceTtls,
        boolean onlyPassing,
        int addressLimit,
        int udpAnswerLimit,
        boolean truncationFlag,
        boolean compress,
        boolean metaInAdditional,
        Staleness staleness,
        Soa soa,
        Recursion recursion) {

    /**
     * Limits on stale results.
     *
     * @param allowStale whether any server may respond; default true
     * @param maximum the age above which a read is retried on the leader; default ten years
     * @param useCache whether to use the agent cache; default false
     * @param cacheMaximumAge the maximum age of a cached result; 0 for no limit
     */
    public record Staleness(boolean allowStale, Duration maximum, boolean useCache, Duration cacheMaximumAge) {}

    /** The SOA timers in seconds, by default 3600, 600, 86400 and 0. */
    public record Soa(int refresh, int retry, int expire, int minimumTtl) {}

    /**
     * The recursors for names outside the domains.
     *
     * @param servers tried in order; empty to refuse such queries
     * @param random whether to shuffle the servers for each query; default false
     * @param timeout the timeout per server; default 2 s
     */
    public record Recursion(List<InetSocketAddress> servers, boolean random, Duration timeout) {}

    /** Whether names outside the domains are resolved. */
    public boolean recurses() {
        return !recursion.servers().isEmpty();
    }
}
