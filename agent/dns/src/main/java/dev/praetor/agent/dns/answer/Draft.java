package dev.praetor.agent.dns.answer;

import dev.praetor.agent.dns.message.DnsName;
import dev.praetor.agent.dns.message.ResourceRecord;
import dev.praetor.agent.dns.message.ResponseCodes;
import java.util.ArrayList;
import java.util.List;

/**
 * A response under construction: its records, and the names that still need resolving. Owned by one caller.
 *
 * @param shuffled whether the answers may be reordered; if so, they all have the query name
 * @param aliases further names whose records belong in the response
 */
public record Draft(
        int responseCode,
        boolean authoritative,
        boolean shuffled,
        List<ResourceRecord> answers,
        List<ResourceRecord> authority,
        List<ResourceRecord> additional,
        List<Alias> aliases) {

    /**
     * A name whose records belong in a response.
     *
     * @param section the section to append them to
     * @param ttl {@link #ORIGINAL_TTL} to copy all records unchanged; otherwise only address and CNAME records are
     *     copied, with this TTL in seconds
     */
    public record Alias(DnsName name, List<ResourceRecord> section, int ttl) {

        /** Copies all records with their original TTLs. */
        public static final int ORIGINAL_TTL = -1;
    }

    /** Creates an empty authoritative response. */
    public static Draft of(int responseCode) {
        return empty(responseCode, true, false);
    }

    /** Creates an empty non-authoritative response. */
    public static Draft nonAuthoritative(int responseCode) {
        return empty(responseCode, false, false);
    }

    /** Creates a response whose answers will be shuffled. */
    static Draft inAnyOrder() {
        return empty(ResponseCodes.NO_ERROR, true, true);
    }

    private static Draft empty(int code, boolean authoritative, boolean shuffled) {
        return new Draft(
                code,
                authoritative,
                shuffled,
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>());
    }

    /** Returns this response with a fixed answer order. */
    public Draft ordered() {
        return new Draft(responseCode, authoritative, false, answers, authority, additional, aliases);
    }
}
