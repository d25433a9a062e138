package dev.praetor.base.socket;

import dev.praetor.base.go.GoAddress;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * A range of IP addresses with a common prefix.
 *
 * @param address any address in the range; its host bits are kept, but {@link #contains} ignores them
 * @param bits the prefix length
 */
public record Subnet(InetAddress address, int bits) {

    /**
     * Parses CIDR notation such as {@code 10.0.0.0/8}, or returns {@code null} if the text is invalid. The address
     * follows the rules of {@link GoAddress#parse}, so an IPv4-mapped address takes an IPv4 prefix length.
     */
    public static @Nullable Subnet parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0 || !text.substring(slash + 1).matches("[0-9]{1,3}")) {
            return null;
        }
        InetAddress address = GoAddress.parse(text.substring(0, slash));
        int bits = Integer.parseInt(text.substring(slash + 1));
        return address == null || bits > address.getAddress().length * 8 ? null : new Subnet(address, bits);
    }

    /**
     * Like {@link #parse}, for text that must be a network.
     *
     * @throws IllegalArgumentException with Consul's message if it is not
     */
    public static Subnet of(String text) {
        Subnet subnet = parse(text);
        if (subnet == null) {
            throw new IllegalArgumentException("invalid cidr: " + text);
        }
        return subnet;
    }

    /** Returns whether an address is in the range. An IPv6 range contains no IPv4 address, and vice versa. */
    public boolean contains(InetAddress other) {
        byte[] network = address.getAddress();
        byte[] candidate = other.getAddress();
        if (network.length != candidate.length) {
            return false;
        }
        for (int bit = 0; bit < bits; bit++) {
            if (((network[bit / 8] ^ candidate[bit / 8]) >> 7 - bit % 8 & 1) != 0) {
                return false;
            }
        }
        return true;
    }
}
