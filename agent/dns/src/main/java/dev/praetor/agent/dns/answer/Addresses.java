package dev.praetor.agent.dns.answer;

import dev.praetor.agent.dns.DnsSettings;
import dev.praetor.agent.dns.message.RecordTypes;
import dev.praetor.agent.wan.WanTags;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Selects the address of an instance or node for a query type (semantics.md 10.6). A prefers the IPv4 tagged address,
 * AAAA the IPv6 address, and other types accept either.
 */
enum Addresses {
    LAN,
    /** For another datacenter, with {@code translate_wan_addrs}. */
    WAN;

    /** Returns the addresses that this agent serves for a datacenter. An empty name means the agent's own. */
    static Addresses in(String datacenter, DnsSettings settings) {
        return settings.wanAddresses() && !datacenter.isEmpty() && !datacenter.equals(settings.datacenter())
                ? WAN
                : LAN;
    }

    /** Returns a node's IP address or host name. */
    String of(Node node, int type) {
        return select(type, WanTags.inNode(node.taggedAddresses()), node.address());
    }

    /**
     * Returns an instance's own IP address or host name, or {@code null} to use the node's.
     *
     * @param requested the query name without its trailing dot; an instance with this address uses the node's instead
     */
    @Nullable
    String serviceAddress(CheckServiceNode instance, int type, String requested) {
        NodeService service = instance.service();
        if (service == null) {
            return null;
        }
        String address = select(type, WanTags.inService(service.taggedAddresses()), service.address());
        String name = address.endsWith(".") ? address.substring(0, address.length() - 1) : address;
        return address.isEmpty() || name.equals(requested) ? null : address;
    }

    /** Returns the instances with the port to use if the query names none. */
    List<CheckServiceNode> onDefaultPort(List<CheckServiceNode> instances) {
        return this == LAN
                ? instances
                : instances.stream().map(Addresses::onWanPort).toList();
    }

    private static CheckServiceNode onWanPort(CheckServiceNode instance) {
        NodeService service = instance.service();
        if (service == null) {
            return instance;
        }
        int port = WanTags.port(service.taggedAddresses(), service.port());
        return new CheckServiceNode(
                instance.node(), NodeServiceBuilder.from(service).port(port).build(), instance.checks());
    }

    private String select(int type, Function<String, @Nullable String> tags, String untagged) {
        String tagged = this == LAN ? lan(type, tags) : wan(type, WanTags.of(tags, untagged));
        return tagged == null || tagged.isEmpty() ? untagged : tagged;
    }

    private static @Nullable String lan(int type, Function<String, @Nullable String> tags) {
        String ipv4 = tags.apply(WanTags.LAN_4);
        String ipv6 = tags.apply(WanTags.LAN_6);
        return switch (type) {
            case RecordTypes.A -> ipv4;
            case RecordTypes.AAAA -> ipv6;
            default -> ipv6 == null || ipv6.isEmpty() ? ipv4 : ipv6;
        };
    }

    private static String wan(int type, WanTags wan) {
        return switch (type) {
            case RecordTypes.A -> Objects.toString(wan.ipv4(), wan.unversioned());
            case RecordTypes.AAAA -> Objects.toString(wan.ipv6(), wan.unversioned());
            default -> wan.preferred();
        };
    }
}
