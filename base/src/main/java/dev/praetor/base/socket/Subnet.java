package dev.praetor.base.socket;

import dev.praetor.base.go.GoAddress;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * A range of IP addresses with a common prefix.
 *
 * @param bits the prefix length
 */
public record Subnet(InetAddress address, int bits) {

    /** Parses a network such as {@code 10.0.0.0/8}, or returns {@code null} if it is invalid. */
    public static @Nullable Subnet parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0 || !text.substring(slash + 1).matches("[0-9]{1,3}")) {
            return null;
        }
        InetAddress address = GoAddress.parse(text.substring(0, slash));
        int bits = Integer.parseInt(text.substring(slash + 1));
        return address == null || bits > address.getAddress().length * 8 ? null : new Subnet(address, bits);
    }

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
