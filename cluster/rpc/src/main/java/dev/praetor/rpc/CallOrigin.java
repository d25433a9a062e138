package dev.praetor.rpc;

import dev.praetor.base.go.GoAddress;
import dev.praetor.model.history.WriteOrigin;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The origin of a call.
 *
 * @param address the remote address of the connection
 * @param insecure whether the connection uses TLS without a client certificate (first byte 7). Such connections may
 *     call only auto-encrypt and auto-config, which are not served on other connections
 * @param client the origin of a write, as the sender reports it
 * @param certifiedNode the enrolled node whose verified certificate the connection has presented; empty if none
 */
public record CallOrigin(InetSocketAddress address, boolean insecure, WriteOrigin client, String certifiedNode) {

    public CallOrigin(InetSocketAddress address, boolean insecure) {
        this(address, insecure, WriteOrigin.UNKNOWN, "");
    }

    /** Returns this origin with the client from a request header. */
    public CallOrigin forClient(@Nullable String clientAddress, @Nullable String node) {
        return clientAddress == null && node == null
                ? this
                : new CallOrigin(address, insecure, WriteOrigin.reported(clientAddress, node), certifiedNode);
    }

    /** Returns whether a method is served on insecure connections, and on no others. */
    public static boolean isInsecureMethod(String method) {
        return method.equals("AutoEncrypt.Sign") || method.equals("AutoConfig.InitialConfiguration");
    }

    /** Formats the origin as in Consul's logs: {@code from=10.0.0.1:50534}. */
    public String from() {
        return from(address);
    }

    /** Formats any address in the same way. */
    public static String from(@Nullable SocketAddress address) {
        if (address instanceof InetSocketAddress internet && internet.getAddress() != null) {
            return "from=" + GoAddress.text(internet);
        }
        return "from=unknown";
    }
}
