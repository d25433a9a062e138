package dev.praetor.agent.dns.message;

/** The type-specific data of a record (RDATA). */
public sealed interface Data {

    /** A or AAAA: 4 or 16 bytes, which must not be modified. */
    record Address(byte[] bytes) implements Data {}

    /** SRV (RFC 2782). The target is never compressed. */
    record Service(int priority, int weight, int port, DnsName target) implements Data {}

    /** CNAME, NS or PTR: a name, compressed where it can be. */
    record Pointer(DnsName name) implements Data {}

    /** SOA. The serial number is the response time, so it is filled in last. */
    record Authority(DnsName server, DnsName mailbox, int refresh, int retry, int expire, int minimum)
            implements Data {}

    /** Raw data of any other type. Must not contain compressed names. */
    record Opaque(byte[] bytes) implements Data {}
}
