package dev.praetor.rpc.client;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.SocketErrors;
import dev.praetor.rpc.CallFailedException;
import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Formats dial errors as Go does. */
final class DialErrors {

    private DialErrors() {}

    /**
     * Returns an error such as {@code failed to get conn: dial tcp 10.0.0.1:0->10.0.0.2:8300: connect: connection
     * refused}.
     */
    static CallFailedException of(@Nullable InetAddress source, InetSocketAddress server, Throwable cause) {
        String from = source == null ? "<nil>" : GoAddress.text(new InetSocketAddress(source, 0));
        String to =
                server.getAddress() == null ? server.getHostString() + ":" + server.getPort() : GoAddress.text(server);
        return CallFailedException.unconnected(
                "failed to get conn: dial tcp " + from + "->" + to + ": " + reason(cause), cause);
    }

    /** Returns the error for a failed TLS handshake. */
    static CallFailedException ofTls(String reason, SSLException cause) {
        return CallFailedException.unconnected("failed to get conn: " + reason, cause);
    }

    private static String reason(Throwable cause) {
        if (cause instanceof ConnectTimeoutException || cause instanceof TimeoutException) {
            return "i/o timeout";
        }
        boolean connecting = cause instanceof ConnectException || cause instanceof NoRouteToHostException;
        return (connecting ? "connect: " : "") + SocketErrors.reason(cause);
    }
}
