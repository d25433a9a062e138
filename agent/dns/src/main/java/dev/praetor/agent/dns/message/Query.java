package dev.praetor.agent.dns.message;

import org.jspecify.annotations.Nullable;

/**
 * A client's query.
 *
 * @param flags the second word of the header
 * @param edns the EDNS data, or {@code null}
 */
public record Query(
        int id, int flags, DnsQuestion question, @Nullable Edns edns) {

    /** The offsets of the source and scope prefix lengths in the client subnet option. */
    private static final int SOURCE = 2;

    private static final int SCOPE = 3;

    public static final int OPCODE_QUERY = 0;
    public static final int OPCODE_NOTIFY = 4;

    public int opcode() {
        return Flags.opcode(flags);
    }

    /** Returns a copy whose response is scoped to the client's subnet. */
    public Query withSubnetAsScope() {
        if (edns == null || edns.subnet() == null) {
            return this;
        }
        byte[] scoped = edns.subnet().clone();
        scoped[SCOPE] = scoped[SOURCE];
        return new Query(id, flags, question, new Edns(edns.udpSize(), edns.version(), edns.dnssec(), scoped));
    }

    /**
     * The OPT record of a query (RFC 6891).
     *
     * @param udpSize the client's advertised UDP payload size
     * @param subnet the raw client subnet option (RFC 7871), or {@code null}
     */
    public record Edns(int udpSize, int version, boolean dnssec, byte @Nullable [] subnet) {

        /** The address of the subnet, 4 or 16 bytes; {@code null} without one. */
        public byte @Nullable [] subnetAddress() {
            if (subnet == null) {
                return null;
            }
            byte[] address = new byte[subnet[1] == 1 ? 4 : 16];
            System.arraycopy(subnet, SCOPE + 1, address, 0, subnet.length - SCOPE - 1);
            return address;
        }
    }
}
