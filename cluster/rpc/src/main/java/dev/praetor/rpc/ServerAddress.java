package dev.praetor.rpc;

import dev.praetor.base.go.GoAddress;
import java.net.InetSocketAddress;

/**
 * A server to call.
 *
 * @param datacenter together with the settings, determines whether TLS is used and which certificate name is required
 * @param nodeName the server's node name
 * @param address the resolved address of its server port
 * @param tls whether the server advertises TLS
 */
public record ServerAddress(String datacenter, String nodeName, InetSocketAddress address, boolean tls) {

    /** Returns {@code ip:port}, with an IPv6 address in brackets. */
    public String hostAndPort() {
        return GoAddress.text(address);
    }
}
