package dev.praetor.base.socket;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoHostPort;
import dev.praetor.base.go.SocketErrors;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Connects to one of a host's addresses, so that one that drops packets does not use the whole deadline. Blocking. */
public final class Dial {

    private static final int FIRST_TURN_MILLIS = 2_000;

    private Dial() {}

    public static Socket connect(HostPort target, Deadline deadline) throws IOException {
        return firstReachable(target.host(), List.of(Lookup.resolve(target, deadline)), 0, deadline);
    }

    /**
     * Replaces {@code 0.0.0.0} and {@code ::} with loopback, as Linux does when it connects to them. The JDK would use
     * the address of the machine's host name instead. Every connection to an address from a user needs this step.
     */
    public static InetSocketAddress destination(InetSocketAddress address) {
        InetAddress host = address.getAddress();
        if (host == null || !host.isAnyLocalAddress()) {
            return address;
        }
        return new InetSocketAddress(
                GoAddress.of(host instanceof Inet4Address ? "127.0.0.1" : "::1"), address.getPort());
    }

    /**
     * Tries the addresses in order.
     *
     * @param addresses the host's addresses; at least one
     * @param timeoutMillis the limit for each address. If 0, those that do not respond take turns, which get longer
     *     each round
     * @throws IOException with Go's message for the first failure, or for the timeout
     */
    public static Socket firstReachable(
            String host, List<InetSocketAddress> addresses, int timeoutMillis, Deadline deadline) throws IOException {
        Deque<InetSocketAddress> remaining = new ArrayDeque<>(addresses);
        IOException first = null;
        for (int attempt = 0; ; attempt++) {
            InetSocketAddress address = remaining.remove();
            boolean takesTurns = timeoutMillis == 0 && !remaining.isEmpty();
            // Skip the JDK's proxy selection, which ignores the environment variables and reads a file.
            Socket socket = deadline.guard(new Socket(Proxy.NO_PROXY));
            try {
                socket.connect(
                        address, takesTurns ? FIRST_TURN_MILLIS * (1 + attempt / addresses.size()) : timeoutMillis);
                return socket;
            } catch (IOException cause) {
                boolean silent = cause instanceof SocketTimeoutException;
                if (silent && takesTurns) {
                    remaining.add(address);
                    continue;
                }
                boolean expired = deadline.isExpired();
                if (first == null || expired) {
                    String reason = silent || expired ? "i/o timeout" : "connect: " + SocketErrors.reason(cause);
                    first = new IOException("dial tcp " + name(host, address) + ": " + reason, cause);
                }
                if (remaining.isEmpty() || expired) {
                    throw first;
                }
            }
        }
    }

    /** Like Go, shows an empty or wildcard host as it was given. */
    private static String name(String host, InetSocketAddress address) {
        InetAddress literal = GoAddress.parse(host);
        return host.isEmpty() || literal != null && literal.isAnyLocalAddress()
                ? GoHostPort.join(host, address.getPort())
                : GoAddress.text(address);
    }
}
