package dev.praetor.agent.wan;

import dev.praetor.model.catalog.ServiceAddress;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The addresses to use from another datacenter: the WAN tagged addresses, or else the LAN addresses (semantics.md
 * 4.10). Pure.
 *
 * @param ipv6 the IPv6 tagged address, or {@code null}
 * @param ipv4 the IPv4 tagged address, or {@code null}
 * @param unversioned the address without an IP version tag
 */
public record WanTags(@Nullable String ipv6, @Nullable String ipv4, String unversioned) {

    public static final String LAN_4 = "lan_ipv4";
    public static final String LAN_6 = "lan_ipv6";
    private static final String WAN = "wan";

    /**
     * Selects among tagged addresses.
     *
     * @param tagged returns the address for a tag, or {@code null}
     * @param address the untagged address
     */
    public static WanTags of(Function<String, @Nullable String> tagged, String address) {
        String plain = tagged.apply(WAN);
        return new WanTags(
                unlessDerived(preferWan(tagged.apply("wan_ipv6"), tagged.apply(LAN_6)), address, plain),
                unlessDerived(preferWan(tagged.apply("wan_ipv4"), tagged.apply(LAN_4)), address, plain),
                plain == null ? address : plain);
    }

    /** Returns a function that finds a node's address by its tag. */
    public static Function<String, @Nullable String> inNode(@Nullable Map<String, String> tagged) {
        return tag -> tagged == null ? null : tagged.get(tag);
    }

    /** Returns a function that finds a service's address by its tag. */
    public static Function<String, @Nullable String> inService(@Nullable Map<String, ServiceAddress> tagged) {
        return tag -> {
            ServiceAddress found = tagged == null ? null : tagged.get(tag);
            return found == null ? null : found.address();
        };
    }

    /** Returns the port of a service's {@code wan} address, or else the untagged port. */
    public static int port(@Nullable Map<String, ServiceAddress> tagged, int port) {
        ServiceAddress wan = tagged == null ? null : tagged.get(WAN);
        return wan == null || wan.port() == 0 ? port : wan.port();
    }

    /** A WAN tag wins even if it is empty, in which case there is no address. */
    private static @Nullable String preferWan(@Nullable String wan, @Nullable String local) {
        String chosen = wan == null ? local : wan;
        return chosen == null || chosen.isEmpty() ? null : chosen;
    }

    /**
     * An agent copies the untagged address into the tags of its IP version. Other datacenters cannot reach that copy, so
     * it must not hide a {@code wan} tag with another address.
     */
    private static @Nullable String unlessDerived(@Nullable String versioned, String untagged, @Nullable String wan) {
        boolean replaced = wan != null && !wan.isEmpty() && !wan.equals(untagged);
        return replaced && untagged.equals(versioned) ? null : versioned;
    }

    /** Returns the address to use if either IP version will do. */
    public String preferred() {
        if (ipv6 != null) {
            return ipv6;
        }
        return ipv4 == null ? unversioned : ipv4;
    }
}
