package dev.praetor.agent.dns.message;

/**
 * A resource record of class IN.
 *
 * @param type must match the data
 * @param ttl in seconds
 */
public record ResourceRecord(DnsName owner, int type, int ttl, Data data) {

    public static ResourceRecord address(DnsName owner, int ttl, byte[] bytes) {
        return new ResourceRecord(
                owner, bytes.length == 4 ? RecordTypes.A : RecordTypes.AAAA, ttl, new Data.Address(bytes));
    }

    public static ResourceRecord text(DnsName owner, int ttl, byte[] string) {
        return new ResourceRecord(owner, RecordTypes.TXT, ttl, new Data.Text(string));
    }

    public static ResourceRecord pointer(DnsName owner, int type, int ttl, DnsName name) {
        return new ResourceRecord(owner, type, ttl, new Data.Pointer(name));
    }

    /** Returns whether this is an A or AAAA record. */
    public boolean isAddress() {
        return data instanceof Data.Address;
    }
}
