package dev.praetor.agent.dns.edge;

import dev.praetor.agent.dns.message.DnsQuestion;
import dev.praetor.agent.dns.message.Flags;
import dev.praetor.agent.dns.message.MessageWriter;
import dev.praetor.agent.dns.message.Query;
import dev.praetor.agent.dns.message.QueryParser;
import dev.praetor.agent.dns.message.RecordTypes;
import java.util.Arrays;

/** Encodes forwarded queries and relayed responses. Pure. */
final class UpstreamMessages {

    private static final int DNSSEC = 0x8000;

    private UpstreamMessages() {}

    /** Encodes a client's query with a new ID. */
    static byte[] query(Query query, int id) {
        MessageWriter writer = new MessageWriter(false);
        Query.Edns edns = query.edns();
        writer.writeShort(id);
        writer.writeShort(query.flags()
                & (Flags.OPCODE | Flags.RECURSION_DESIRED | Flags.CHECKING_DISABLED | Flags.AUTHENTIC_DATA));
        writer.writeShort(1);
        writer.writeShort(0);
        writer.writeShort(0);
        writer.writeShort(edns == null ? 0 : 1);
        writer.question(query.question());
        if (edns == null) {
            return writer.toByteArray();
        }
        byte[] subnet = edns.subnet();
        writer.writeBytes(new byte[1]);
        writer.writeShort(RecordTypes.OPT);
        writer.writeShort(edns.udpSize());
        writer.writeShort(0);
        writer.writeShort(edns.dnssec() ? DNSSEC : 0);
        writer.writeShort(subnet == null ? 0 : subnet.length + 4);
        if (subnet != null) {
            writer.writeShort(8);
            writer.writeShort(subnet.length);
            writer.writeBytes(subnet);
        }
        return writer.toByteArray();
    }

    /**
     * Returns a response with the client's ID. If it exceeds the limit, only the question remains and the TC flag is
     * set.
     */
    static byte[] response(byte[] message, Query query, int limit) {
        byte[] relayed = message.clone();
        if (message.length > limit) {
            DnsQuestion question = query.question();
            MessageWriter writer = new MessageWriter(false);
            writer.writeBytes(Arrays.copyOf(message, QueryParser.HEADER));
            writer.question(question);
            relayed = writer.toByteArray();
            relayed[2] |= (byte) (Flags.TRUNCATED >> 8);
            Arrays.fill(relayed, 6, QueryParser.HEADER, (byte) 0);
        }
        relayed[0] = (byte) (query.id() >> 8);
        relayed[1] = (byte) query.id();
        return relayed;
    }
}
