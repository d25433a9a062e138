package dev.praetor.agent.http;

import dev.praetor.base.go.GoAddress;
import java.net.InetAddress;

/**
 * A range of IP addresses in CIDR notation.
 *
 * @param network the first address of the range
 * @param prefixLength how many leading bits an address must share with it
 */
public record AddressRange(InetAddress network, int prefixLength) {

    /**
     * Parses a range such as {@code 10.0.0.0/8} or {@code ::1/128}.
     *
     * @throws IllegalArgumentException with Go's message if the text is not a valid range
     */
    public static AddressRange parse(String text) {
        int slash = text.indexOf('/');
        String address = slash < 0 ? "" : text.substring(0, slash);
        InetAddress network = GoAddress.parse(address);
        if (network == null) {
            throw invalid(text);
        }
        try {
            int length = Integer.parseInt(text.substring(slash + 1));
            if (length < 0 || length > network.getAddress().length * 8) {
                throw invalid(text);
            }
            return new AddressRange(network, length);
        } catch (NumberFormatException cause) {
            throw invalid(text);
        }
    }

    private static IllegalArgumentException invalid(String text) {
        return new IllegalArgumentException("invalid CIDR address: " + text);
    }

    public boolean contains(InetAddress address) {
        byte[] networkBytes = network.getAddress();
        byte[] addressBytes = address.getAddress();
        if (networkBytes.length != addressBytes.length) {
            return false;
        }
        for (int bit = 0; bit < prefixLength; bit += 8) {
            int mask = prefixLength - bit >= 8 ? 0xff : 0xff << (8 - (prefixLength - bit)) & 0xff;
            if ((networkBytes[bit / 8] & mask) != (addressBytes[bit / 8] & mask)) {
                return false;
            }
        }
        return true;
    }
}
