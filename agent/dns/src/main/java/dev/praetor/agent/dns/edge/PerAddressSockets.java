package dev.praetor.agent.dns.edge;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Per-address UDP sockets next to a wildcard socket. Clients drop responses that do not come from the address they
 * queried, but a wildcard socket's source address is chosen by routing. So the first query to an address opens a socket
 * bound to it, which also receives later queries. Beyond {@link #MAX_SOCKETS} addresses, responses use the wildcard
 * socket. Owned by one event loop.
 */
final class PerAddressSockets {

    /** More addresses than a machine normally has, apart from 127.0.0.0/8. */
    static final int MAX_SOCKETS = 256;

    private final EventLoop loop;
    private final Function<InetSocketAddress, ChannelFuture> opener;
    private final Map<InetSocketAddress, ChannelFuture> sockets = new HashMap<>();

    /**
     * @param opener binds a socket of this loop to an address
     */
    PerAddressSockets(EventLoop loop, Function<InetSocketAddress, ChannelFuture> opener) {
        this.loop = loop;
        this.opener = opener;
    }

    /**
     * Passes the socket for an address to the callback, on the event loop, as soon as it is open.
     *
     * @param destination the destination address of the query
     * @param fallback the fallback if the address has no socket of its own
     */
    void withSocket(InetSocketAddress destination, Channel fallback, Consumer<Channel> callback) {
        ChannelFuture socket = sockets.get(destination);
        if (socket == null) {
            if (sockets.size() >= MAX_SOCKETS) {
                callback.accept(fallback);
                return;
            }
            socket = opener.apply(destination);
            sockets.put(destination, socket);
        }
        if (socket.isDone()) {
            callback.accept(socket.isSuccess() ? socket.channel() : fallback);
            return;
        }
        socket.addListener(done ->
                loop.execute(() -> callback.accept(done.isSuccess() ? ((ChannelFuture) done).channel() : fallback)));
    }
}
