package dev.praetor.gossip.swim;

import dev.praetor.base.go.GoAddress;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * The networks in {@code serf_lan_allowed_cidrs} or {@code serf_wan_allowed_cidrs}. An empty list allows all addresses.
 * Immutable.
 */
public final class AllowedNetworks {

    /** Allows all addresses. */
    public static final AllowedNetworks ALL = new AllowedNetworks(List.of());

    private record Network(byte[] address, int bits) {

        boolean contains(byte[] other) {
            if (other.length != address.length) {
                return false;
            }
            for (int bit = 0; bit < bits; bit++) {
                int mask = 0x80 >>> (bit & 7);
                if (((address[bit >> 3] ^ other[bit >> 3]) & mask) != 0) {
                    return false;
                }
            }
            return true;
        }
    }

    private final List<Network> networks;

    private AllowedNetworks(List<Network> networks) {
        this.networks = List.copyOf(networks);
    }

    /**
     * Parses a list of networks.
     *
     * @param cidrs networks in CIDR notation, such as {@code 10.0.0.0/8}
     * @throws IllegalArgumentException with Go's message if a network is invalid
     */
    public static AllowedNetworks of(List<String> cidrs) {
        List<Network> networks = new ArrayList<>();
        for (String cidr : cidrs) {
            networks.add(parse(cidr));
        }
        return networks.isEmpty() ? ALL : new AllowedNetworks(networks);
    }

    private static Network parse(String cidr) {
        int slash = cidr.indexOf('/');
        try {
            InetAddress network = slash < 0 ? null : GoAddress.parse(cidr.substring(0, slash));
            if (network != null) {
                byte[] address = network.getAddress();
                int bits = Integer.parseInt(cidr.substring(slash + 1));
                if (bits >= 0 && bits <= address.length * 8) {
                    return new Network(address, bits);
                }
            }
        } catch (NumberFormatException invalid) {
            throw new IllegalArgumentException("invalid cidr: " + cidr, invalid);
        }
        throw new IllegalArgumentException("invalid cidr: " + cidr);
    }

    /** Returns whether an address is allowed. */
    public boolean allows(InetAddress address) {
        if (networks.isEmpty()) {
            return true;
        }
        byte[] bytes = address.getAddress();
        return networks.stream().anyMatch(network -> network.contains(bytes));
    }
}
