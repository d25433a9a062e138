package dev.praetor.gossip.swim;

import dev.praetor.base.socket.Subnet;
import java.net.InetAddress;
import java.util.List;

/**
 * The networks in {@code serf_lan_allowed_cidrs} or {@code serf_wan_allowed_cidrs}. An empty list allows all addresses.
 */
public record AllowedNetworks(List<Subnet> networks) {

    /** Allows all addresses. */
    public static final AllowedNetworks ALL = of(List.of());

    /** Parses each network with {@link Subnet#of}. */
    public static AllowedNetworks of(List<String> cidrs) {
        return new AllowedNetworks(cidrs.stream().map(Subnet::of).toList());
    }

    public boolean allows(InetAddress address) {
        return networks.isEmpty() || networks.stream().anyMatch(network -> network.contains(address));
    }
}
