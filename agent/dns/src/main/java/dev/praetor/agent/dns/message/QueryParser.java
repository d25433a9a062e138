package dev.praetor.agent.dns.message;

import org.jspecify.annotations.Nullable;

/** Parses client queries. Any input yields a {@link Result} in linear time. Pure. */
public final class QueryParser {

    /** The header size in bytes. */
    public static final int HEADER = 12;

    private static final int OPTION_SUBNET = 8;
    private static final int EDNS_VERSION_SHIFT = 16;
    private static final int EDNS_DNSSEC = 0x8000;

    private QueryParser() {}

    /** The result of parsing a packet. */
    public sealed interface Result {}

    /** A query to answer. */
    public record Parsed(Query query) implements Result {}

    /**
     * A packet that gets an error response.
     *
     * @param flags the second word of the header
     * @param question echoed if it could be parsed
     */
    public record Refused(
            int id, int flags, int responseCode, @Nullable DnsQuestion question) implements Result {}

    /** A packet that gets no response, because it is too short or is itself a response. */
    public record Ignored() implements Result {}

    /** Parses the first {@code length} bytes. Trailing data is ignored, as in Consul. */
    public static Result parse(byte[] packet, int length) {
        if (length < HEADER) {
            return new Ignored();
        }
        int id = word(packet, 0);
        int flags = word(packet, 2);
        if ((flags & Flags.RESPONSE) != 0) {
            return new Ignored();
        }
        int opcode = Flags.opcode(flags);
        if (opcode != Query.OPCODE_QUERY && opcode != Query.OPCODE_NOTIFY) {
            return new Refused(id, flags, ResponseCodes.NOT_IMPLEMENTED, null);
        }
        if (word(packet, 4) != 1 || word(packet, 6) > 1 || word(packet, 8) > 1 || word(packet, 10) > 2) {
            return new Refused(id, flags, ResponseCodes.FORMAT_ERROR, null);
        }
        if (length == HEADER) {
            return new Refused(id, flags, ResponseCodes.REFUSED, null);
        }
        NameReader names = new NameReader(packet, length);
        DnsName name = names.read(HEADER);
        if (name == null || names.next() + 1 == length || names.next() + 3 == length) {
            return new Refused(id, flags, ResponseCodes.FORMAT_ERROR, null);
        }
        // A missing type or class is read as zero.
        int offset = names.next();
        int type = offset + 2 <= length ? word(packet, offset) : 0;
        int recordClass = offset + 4 <= length ? word(packet, offset + 2) : 0;
        DnsQuestion question = new DnsQuestion(name, type, recordClass);
        int records = word(packet, 6) + word(packet, 8) + word(packet, 10);
        return records == 0
                ? new Parsed(new Query(id, flags, question, null))
                : withRecords(packet, length, names, offset + 4, records, new Query(id, flags, question, null));
    }

    private static Result withRecords(
            byte[] packet, int length, NameReader names, int start, int records, Query query) {
        Refused refused = new Refused(query.id(), query.flags(), ResponseCodes.FORMAT_ERROR, query.question());
        Query.Edns edns = null;
        int offset = start;
        // Tolerate records that the header counts but the packet lacks.
        for (int i = 0; i < records && offset < length; i++) {
            if (names.read(offset) == null || names.next() + 10 > length) {
                return refused;
            }
            offset = names.next();
            int type = word(packet, offset);
            int dataEnd = offset + 10 + word(packet, offset + 8);
            if (dataEnd > length) {
                return refused;
            }
            if (type == RecordTypes.OPT) {
                edns = edns(packet, offset, dataEnd);
                if (edns == null) {
                    return refused;
                }
            }
            offset = dataEnd;
        }
        return new Parsed(new Query(query.id(), query.flags(), query.question(), edns));
    }

    private static Query.@Nullable Edns edns(byte[] packet, int offset, int dataEnd) {
        int size = word(packet, offset + 2);
        int extended = word(packet, offset + 4) << 16 | word(packet, offset + 6);
        byte[] subnet = null;
        int option = offset + 10;
        while (option < dataEnd) {
            if (option + 4 > dataEnd) {
                return null;
            }
            int code = word(packet, option);
            int length = word(packet, option + 2);
            if (option + 4 + length > dataEnd) {
                return null;
            }
            if (code == OPTION_SUBNET) {
                subnet = subnet(packet, option + 4, length);
                if (subnet == null) {
                    return null;
                }
            }
            option += 4 + length;
        }
        return new Query.Edns(size, extended >>> EDNS_VERSION_SHIFT & 0xFF, (extended & EDNS_DNSSEC) != 0, subnet);
    }

    /**
     * Returns the option data with the scope set to zero for echoing, or {@code null} if it is malformed (RFC 7871
     * section 6).
     */
    private static byte @Nullable [] subnet(byte[] packet, int offset, int length) {
        if (length < 4) {
            return null;
        }
        int family = word(packet, offset);
        int bits = packet[offset + 2] & 0xFF;
        int max = family == 1 ? 32 : family == 2 ? 128 : 0;
        if (bits > max || length - 4 > max / 8) {
            return null;
        }
        byte[] data = new byte[length];
        System.arraycopy(packet, offset, data, 0, length);
        data[3] = 0;
        return data;
    }

    private static int word(byte[] packet, int offset) {
        return (packet[offset] & 0xFF) << 8 | packet[offset + 1] & 0xFF;
    }
}
