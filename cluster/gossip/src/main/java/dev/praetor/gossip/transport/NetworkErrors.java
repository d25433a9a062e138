package dev.praetor.gossip.transport;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.SocketErrors;
import io.netty.channel.Channel;
import io.netty.channel.ConnectTimeoutException;
import java.net.InetSocketAddress;
import java.util.Locale;

/** Formats network errors as Go does. */
final class NetworkErrors {

    private NetworkErrors() {}

    /** Returns memberlist's message for a failed bind. */
    static String listen(String network, InetSocketAddress bindAddress, Throwable cause) {
        String host = bindAddress.getAddress().getHostAddress();
        return "Failed to start " + network + " listener on \"" + host + "\" port " + bindAddress.getPort()
                + ": listen "
                + network.toLowerCase(Locale.ROOT) + " " + GoAddress.text(bindAddress) + ": bind: "
                + SocketErrors.reason(cause);
    }

    /** Returns the message for a failed connect. */
    static String dial(InetSocketAddress to, Throwable cause) {
        String reason =
                cause instanceof ConnectTimeoutException ? "i/o timeout" : "connect: " + SocketErrors.reason(cause);
        return "dial tcp " + GoAddress.text(to) + ": " + reason;
    }

    /** Returns the message for a failed read. */
    static String read(Channel channel, InetSocketAddress to, String reason) {
        String local = channel.localAddress() instanceof InetSocketAddress address ? GoAddress.text(address) : "";
        return "read tcp " + local + "->" + GoAddress.text(to) + ": " + reason;
    }
}
