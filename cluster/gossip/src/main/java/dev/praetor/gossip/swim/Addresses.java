package dev.praetor.gossip.swim;

import dev.praetor.base.Bytes;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import org.jspecify.annotations.Nullable;

/** Converts between wire addresses and socket addresses. */
final class Addresses {

    private Addresses() {}

    /** Returns the 4 or 16 bytes of an address. */
    static Bytes bytes(InetSocketAddress address) {
        return Bytes.wrap(address.getAddress().getAddress());
    }

    /** Returns the address, or {@code null} unless there are 4 or 16 bytes. */
    static @Nullable InetAddress address(@Nullable Bytes bytes) {
        if (bytes == null || bytes.length() != 4 && bytes.length() != 16) {
            return null;
        }
        try {
            return InetAddress.getByAddress(bytes.array());
        } catch (UnknownHostException cause) {
            throw new IllegalStateException("invalid IP address length: " + bytes.length() + " bytes", cause);
        }
    }
}
