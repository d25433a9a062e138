package dev.praetor.base.socket;

import dev.praetor.base.go.GoAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;

/** Connects to one of a host's addresses, so that one that drops packets does not use the whole deadline. Blocking. */
public final class Dial {

    private static final int FIRST_TURN_MILLIS = 2_000;

    private Dial() {}

    /**
     * Tries the addresses in order. Those that do not respond take turns, which get longer each round.
     *
     * @param addresses at least one
     * @param reason describes the last failure
     */
    public static Socket firstReachable(
            List<InetSocketAddress> addresses, Deadline deadline, Function<IOException, String> reason)
            throws IOException {
        Deque<InetSocketAddress> remaining = new ArrayDeque<>(addresses);
        for (int attempt = 0; ; attempt++) {
            InetSocketAddress address = remaining.remove();
            Socket socket = deadline.guard(new Socket(Proxy.NO_PROXY));
            try {
                socket.connect(address, remaining.isEmpty() ? 0 : FIRST_TURN_MILLIS * (1 + attempt / addresses.size()));
                return socket;
            } catch (SocketTimeoutException silent) {
                remaining.add(address);
            } catch (IOException cause) {
                if (remaining.isEmpty() || deadline.isExpired()) {
                    throw new IOException(
                            "dial tcp " + GoAddress.text(address) + ": "
                                    + (deadline.isExpired() ? "i/o timeout" : reason.apply(cause)),
                            cause);
                }
            }
        }
    }
}
