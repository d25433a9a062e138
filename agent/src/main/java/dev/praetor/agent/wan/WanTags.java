package dev.praetor.agent.wan;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The addresses to use from another datacenter: the WAN tagged addresses, or else the LAN addresses (semantics.md
 * 4.10). Pure.
 *
 * @param six the IPv6 tagged address, or {@code null}
 * @param four the IPv4 tagged address, or {@code null}
 * @param plain the address without an IP version tag
 */
record WanTags(@Nullable String six, @Nullable String four, String plain) {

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
                either(tagged.apply("wan_ipv6"), tagged.apply(LAN_6)),
                either(tagged.apply("wan_ipv4"), tagged.apply(LAN_4)),
                plain == null ? address : plain);
    }

    /** A WAN tag wins even if it is empty, in which case there is no address. */
    private static @Nullable String either(@Nullable String wan, @Nullable String local) {
        String chosen = wan == null ? local : wan;
        return chosen == null || chosen.isEmpty() ? null : chosen;
    }

    /** Returns the address for HTTP API responses. */
    String first() {
        if (six != null) {
            return six;
        }
        return four == null ? plain : four;
    }
}
