package dev.praetor.check;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.socket.AddressFilter;
import dev.praetor.base.socket.Subnet;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The networks that servers may probe: the setting {@code agentless.check_cidrs}. */
public record CheckCidrs(List<Subnet> networks) implements AddressFilter {

    /** Parses the setting. An invalid entry allows nothing. */
    public static CheckCidrs parse(List<String> cidrs) {
        return new CheckCidrs(
                cidrs.stream().map(Subnet::parse).filter(Objects::nonNull).toList());
    }

    @Override
    public List<InetSocketAddress> allowed(List<InetSocketAddress> addresses) throws IOException {
        List<InetSocketAddress> allowed = new ArrayList<>(addresses.size());
        for (InetSocketAddress address : addresses) {
            // A resolver may return an IPv4-mapped address, which reaches the IPv4 host. This converts it.
            InetAddress host = InetAddress.getByAddress(address.getAddress().getAddress());
            // A connection to 0.0.0.0 or :: goes to some other address of this machine.
            if (!host.isAnyLocalAddress() && networks.stream().anyMatch(network -> network.contains(host))) {
                allowed.add(address);
            }
        }
        if (allowed.isEmpty()) {
            throw new IOException("dial tcp " + GoAddress.text(addresses.getFirst())
                    + ": address is not allowed by agentless.check_cidrs");
        }
        return allowed;
    }
}
