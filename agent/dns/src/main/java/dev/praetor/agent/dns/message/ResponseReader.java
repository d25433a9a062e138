package dev.praetor.agent.dns.message;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses upstream responses. Never throws on malformed input. Pure. */
public final class ResponseReader {

    /** The maximum number of records read, regardless of the count in the header. */
    private static final int MAX_RECORDS = 1024;

    private ResponseReader() {}

    /** Returns the response code, or -1 if the message is not a response to this question and ID. */
    public static int responseCode(byte[] message, int id, DnsQuestion question) {
        if (message.length < QueryParser.HEADER || word(message, 0) != id) {
            return -1;
        }
        int flags = word(message, 2);
        if ((flags & Flags.RESPONSE) == 0 || word(message, 4) != 1) {
            return -1;
        }
        NameReader names = new NameReader(message, message.length);
        DnsName name = names.read(QueryParser.HEADER);
        boolean same = name != null
                && name.equalsIgnoreCase(question.name())
                && names.next() + 4 <= message.length
                && word(message, names.next()) == question.type();
        return same ? Flags.responseCode(flags) : -1;
    }

    /** Returns the answer records of a validated response, up to the first malformed record. */
    public static List<ResourceRecord> answers(byte[] message) {
        List<ResourceRecord> records = new ArrayList<>();
        NameReader names = new NameReader(message, message.length);
        names.read(QueryParser.HEADER);
        int offset = names.next() + 4;
        int count = Math.min(word(message, 6), MAX_RECORDS);
        for (int i = 0; i < count; i++) {
            DnsName owner = names.read(offset);
            int head = names.next();
            if (owner == null || head + 10 > message.length) {
                return records;
            }
            int end = head + 10 + word(message, head + 8);
            if (end > message.length) {
                return records;
            }
            int type = word(message, head);
            int ttl = word(message, head + 4) << 16 | word(message, head + 6);
            Data data = data(message, type, head + 10, end, names);
            if (data != null) {
                records.add(new ResourceRecord(owner, type, ttl, data));
            }
            offset = end;
        }
        return records;
    }

    private static @Nullable Data data(byte[] message, int type, int start, int end, NameReader names) {
        return switch (type) {
            case RecordTypes.A -> end - start == 4 ? new Data.Address(Arrays.copyOfRange(message, start, end)) : null;
            case RecordTypes.AAAA ->
                end - start == 16 ? new Data.Address(Arrays.copyOfRange(message, start, end)) : null;
            case RecordTypes.CNAME, RecordTypes.NS, RecordTypes.PTR -> {
                DnsName name = names.read(start);
                if (name == null || names.next() != end) {
                    yield null;
                }
                yield new Data.Pointer(name);
            }
            case RecordTypes.TXT -> new Data.Opaque(Arrays.copyOfRange(message, start, end));
            // Other types may contain compression pointers, which are invalid in another message.
            default -> null;
        };
    }

    private static int word(byte[] message, int offset) {
        return (message[offset] & 0xFF) << 8 | message[offset + 1] & 0xFF;
    }

    /** Returns whether a valid response is NOERROR, and either has answers or is truncated. */
    public static boolean isPositive(byte[] response) {
        ByteBuffer header = ByteBuffer.wrap(response);
        int flags = header.getShort(2);
        return (flags & 0xf) == ResponseCodes.NO_ERROR && (header.getShort(6) != 0 || (flags & Flags.TRUNCATED) != 0);
    }
}
