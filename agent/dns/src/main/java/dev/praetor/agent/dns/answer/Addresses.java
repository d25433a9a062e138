package dev.praetor.agent.dns.answer;

import dev.praetor.agent.dns.message.RecordTypes;
import dev.praetor.agent.wan.WanAddresses;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.ServiceAddress;
import java.util.Map;
import java.util.function.Function;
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
        return tagged == null ? node.address() : preferred(type, tagged::get, node.address());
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
        String address =
                tagged == null ? service.address() : preferred(type, tag -> address(tagged, tag), service.address());
        String name = address.endsWith(".") ? address.substring(0, address.length() - 1) : address;
        return address.isEmpty() || name.equals(requested) ? null : address;
    }

    private static @Nullable String address(Map<String, ServiceAddress> tagged, String tag) {
        ServiceAddress address = tagged.get(tag);
        return address == null ? null : address.address();
    }

    private static String preferred(int type, Function<String, @Nullable String> tags, String untagged) {
        String ipv4 = tags.apply(LAN_IPV4);
        String ipv6 = tags.apply(LAN_IPV6);
        String tagged = switch (type) {
            case RecordTypes.A -> ipv4;
            case RecordTypes.AAAA -> ipv6;
            default -> ipv6 == null || ipv6.isEmpty() ? ipv4 : ipv6;
        };
        if (tagged != null && !tagged.isEmpty()) {
            return tagged;
        }
        String translated = tags.apply(WanAddresses.DNS_FALLBACK);
        return translated == null || translated.isEmpty() ? untagged : translated;
    }
}
