package dev.praetor.agent.dns.answer;

import dev.praetor.agent.dns.DnsSettings;
import dev.praetor.agent.dns.message.Query;
import dev.praetor.agent.dns.message.RecordTypes;

/**
 * The size limits of a response (semantics.md 10.8).
 *
 * @param bytes the message size limit, of which eight bytes stay unused unless there is a single answer
 * @param answers the maximum number of answer records; the rest are truncated
 * @param addressLimit the maximum number of addresses to select, which does not count as truncation; 0 for all
 * @param uncompressed whether a response with too many records is measured without compression
 */
public record Limits(int bytes, int answers, int addressLimit, boolean uncompressed) {

    /** The largest UDP payload over IPv4. A client may advertise more. */
    private static final int MAX_DATAGRAM = 65507;

    private static final int UDP = 512;
    private static final int MAX_OVER_UDP = 8;
    private static final int TCP = 65535;
    private static final int MAX_OVER_TCP = 4096;
    private static final int MAX_TARGETS_OVER_TCP = 1024;

    /** Returns the limits for a query. */
    public static Limits of(Query query, boolean tcp, DnsSettings settings) {
        int type = query.question().type();
        int maxAddresses = type == RecordTypes.SRV ? 0 : settings.addressLimit();
        if (tcp) {
            return new Limits(TCP, type == RecordTypes.SRV ? MAX_TARGETS_OVER_TCP : MAX_OVER_TCP, maxAddresses, false);
        }
        Query.Edns edns = query.edns();
        int bytes = edns == null ? UDP : Math.clamp(edns.udpSize(), UDP, MAX_DATAGRAM);
        boolean small = bytes == UDP;
        boolean counted = small && !ReverseAnswers.isReverse(query.question().name());
        int answers = counted ? Math.min(MAX_OVER_UDP, settings.udpAnswerLimit()) : Integer.MAX_VALUE;
        return new Limits(bytes, answers, maxAddresses, small);
    }
}
