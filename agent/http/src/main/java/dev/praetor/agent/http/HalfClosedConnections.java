package dev.praetor.agent.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.netty.channel.Channel;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Bounds the connections that still wait for a response after the client has closed its side. A client that has timed out
 * looks the same as one that is still reading, such as {@code nc}. Closing them all would break the latter, and keeping
 * them all would let requests for a silent datacenter fill {@code limits.http_max_conns_per_client}. So only the newest
 * stay open. Thread-safe.
 */
final class HalfClosedConnections {

    static final int MAX_WAITING = 32;

    @GuardedBy("this")
    private final Deque<Channel> waiting = new ArrayDeque<>();

    /** Adds a connection, and closes the oldest if there are too many, which cancels its request. */
    @SuppressWarnings("FutureReturnValueIgnored") // no need to wait for the close
    void add(Channel channel) {
        Channel oldest;
        synchronized (this) {
            waiting.removeIf(other -> !other.isOpen());
            waiting.add(channel);
            oldest = waiting.size() > MAX_WAITING ? waiting.remove() : null;
        }
        if (oldest != null) {
            oldest.close();
        }
    }
}
