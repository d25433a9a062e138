package dev.praetor.agent.dns.edge;

import dev.praetor.agent.dns.message.DnsName;

/**
 * The cache key of an encoded response: the settings generation, lowercase name and type.
 *
 * @param generation incremented on each reload
 * @param type the query type, or 0 for the types that all share one response
 * @param ttl the prepared query's TTL; empty for other lookups
 */
record ResponseCacheKey(int generation, DnsName name, int type, String ttl) {}
