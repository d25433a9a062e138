package dev.praetor.agent.dns.message;

import java.io.ByteArrayOutputStream;

/**
 * A resource record of class IN.
 *
 * @param type must match the data
 * @param ttl in seconds
 */
public record ResourceRecord(DnsName owner, int type, int ttl, Data data) {

    private static final int MAX_STRING_BYTES = 255;

    public static ResourceRecord address(DnsName owner, int ttl, byte[] bytes) {
        return new ResourceRecord(
                owner, bytes.length == 4 ? RecordTypes.A : RecordTypes.AAAA, ttl, new Data.Address(bytes));
    }

    /** Returns a TXT record. Longer text than one string can hold is split (RFC 1035 section 3.3.14). */
    public static ResourceRecord text(DnsName owner, int ttl, byte[] text) {
        ByteArrayOutputStream strings = new ByteArrayOutputStream(text.length + 1);
        for (int start = 0; start == 0 || start < text.length; start += MAX_STRING_BYTES) {
            int length = Math.min(MAX_STRING_BYTES, text.length - start);
            strings.write(length);
            strings.write(text, start, length);
        }
        return new ResourceRecord(owner, RecordTypes.TXT, ttl, new Data.Opaque(strings.toByteArray()));
    }

    public static ResourceRecord pointer(DnsName owner, int type, int ttl, DnsName name) {
        return new ResourceRecord(owner, type, ttl, new Data.Pointer(name));
    }

    /** Returns whether this is an A or AAAA record. */
    public boolean isAddress() {
        return data instanceof Data.Address;
    }
}
