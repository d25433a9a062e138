package dev.praetor.agent.wan;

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
record WanTags(@Nullable String ipv6, @Nullable String ipv4, String unversioned) {

    static final String LAN_4 = "lan_ipv4";
    static final String LAN_6 = "lan_ipv6";
    static final String WAN = "wan";

    /**
     * Selects among tagged addresses.
     *
     * @param tagged returns the address for a tag, or {@code null}
     * @param address the untagged address
     */
    static WanTags of(Function<String, @Nullable String> tagged, String address) {
        String plain = tagged.apply(WAN);
        return new WanTags(
                preferWan(tagged.apply("wan_ipv6"), tagged.apply(LAN_6)),
                preferWan(tagged.apply("wan_ipv4"), tagged.apply(LAN_4)),
                plain == null ? address : plain);
    }

    /** A WAN tag wins even if it is empty, in which case there is no address. */
    private static @Nullable String preferWan(@Nullable String wan, @Nullable String local) {
        String chosen = wan == null ? local : wan;
        return chosen == null || chosen.isEmpty() ? null : chosen;
    }

    /** Returns the address for HTTP API responses. */
    String preferred() {
        if (ipv6 != null) {
            return ipv6;
        }
        return ipv4 == null ? unversioned : ipv4;
    }
}
