package dev.praetor.agent.dns.message;

/**
 * The question section of a DNS message.
 *
 * @param name with the client's case preserved
 * @param recordClass echoed but otherwise ignored, as in Consul
 */
public record DnsQuestion(DnsName name, int type, int recordClass) {

    /** Returns the encoded length. */
    public int length() {
        return name.length() + 4;
    }
}
