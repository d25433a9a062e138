package dev.praetor.base.socket;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/** Restricts outgoing connections. It sees resolved addresses, and the caller must not resolve the host again. */
@FunctionalInterface
public interface AddressFilter {

    AddressFilter ALLOW_ALL = addresses -> addresses;

    /**
     * Returns the addresses of a host that may be contacted, in order.
     *
     * @throws IOException with the reason if there are none
     */
    List<InetSocketAddress> allowed(List<InetSocketAddress> addresses) throws IOException;

    /** Returns whether this filter allows everything, including targets that have no IP address. */
    default boolean isUnrestricted() {
        return equals(ALLOW_ALL);
    }
}
