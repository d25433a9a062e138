package dev.praetor.agent.dns.answer;

import dev.praetor.agent.dns.message.RecordTypes;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.ServiceAddress;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Selects the address of an instance or node for a query type (semantics.md 10.6). A prefers the IPv4 tagged address,
 * AAAA the IPv6 address, and other types accept either.
 */
final class Addresses {

    private static final String LAN_IPV4 = "lan_ipv4";
    private static final String LAN_IPV6 = "lan_ipv6";

    private Addresses() {}

    /** Returns a node's IP address or host name. */
    static String of(Node node, int type) {
        Map<String, String> tagged = node.taggedAddresses();
        String preferred = tagged == null
                ? null
                : switch (type) {
                    case RecordTypes.A -> tagged.get(LAN_IPV4);
                    case RecordTypes.AAAA -> tagged.get(LAN_IPV6);
                    default -> {
                        String ipv6 = tagged.get(LAN_IPV6);
                        yield ipv6 == null || ipv6.isEmpty() ? tagged.get(LAN_IPV4) : ipv6;
                    }
                };
        return preferred == null || preferred.isEmpty() ? node.address() : preferred;
    }

    /**
     * Returns an instance's own IP address or host name, or {@code null} to use the node's.
     *
     * @param requested the query name without its trailing dot; an instance with this address uses the node's instead
     */
    static @Nullable String serviceAddress(CheckServiceNode instance, int type, String requested) {
        NodeService service = instance.service();
        if (service == null) {
            return null;
        }
        Map<String, ServiceAddress> tagged = service.taggedAddresses();
        String preferred = tagged == null
                ? null
                : switch (type) {
                    case RecordTypes.A -> address(tagged, LAN_IPV4);
                    case RecordTypes.AAAA -> address(tagged, LAN_IPV6);
                    default -> {
                        String ipv6 = address(tagged, LAN_IPV6);
                        yield ipv6 == null ? address(tagged, LAN_IPV4) : ipv6;
                    }
                };
        String address = preferred == null ? service.address() : preferred;
        String name = address.endsWith(".") ? address.substring(0, address.length() - 1) : address;
        return address.isEmpty() || name.equals(requested) ? null : address;
    }

    private static @Nullable String address(Map<String, ServiceAddress> tagged, String tag) {
        ServiceAddress address = tagged.get(tag);
        return address == null || address.address().isEmpty() ? null : address.address();
    }
}
