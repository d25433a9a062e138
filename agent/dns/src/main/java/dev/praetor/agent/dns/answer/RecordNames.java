package dev.praetor.agent.dns.answer;

import dev.praetor.agent.dns.message.DnsName;
import dev.praetor.agent.dns.message.UnwritableException;
import org.jspecify.annotations.Nullable;

/** Builds the domain names used in responses. Pure. */
final class RecordNames {

    private RecordNames() {}

    static DnsName node(String node, String datacenter, DnsName domain) throws UnwritableException {
        return subdomain(domain, node + ".node." + datacenter);
    }

    /** Returns {@code null} if the node's name cannot be part of a domain name. */
    static @Nullable DnsName nodeIfValid(String node, String datacenter, DnsName domain) {
        return domain.prepend(node + ".node." + datacenter);
    }

    static DnsName service(String service, String datacenter, DnsName domain) throws UnwritableException {
        return subdomain(domain, service + ".service." + datacenter);
    }

    static DnsName address(byte[] address, String datacenter, DnsName domain) throws UnwritableException {
        return subdomain(domain, Ip.label(address) + (datacenter.isEmpty() ? ".addr" : ".addr." + datacenter));
    }

    static DnsName host(String host) throws UnwritableException {
        DnsName name = DnsName.parse(host);
        if (name == null) {
            throw new UnwritableException("invalid domain name: " + host);
        }
        return name;
    }

    private static DnsName subdomain(DnsName domain, String labels) throws UnwritableException {
        DnsName name = domain.prepend(labels);
        if (name == null) {
            throw new UnwritableException("invalid domain name: " + labels);
        }
        return name;
    }
}
