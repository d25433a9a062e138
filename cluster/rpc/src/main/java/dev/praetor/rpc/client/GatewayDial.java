package dev.praetor.rpc.client;

import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.ServerAddress;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;

/** Reaches a server through the first of a few gateways that works. Confined to the connection's event loop. */
final class GatewayDial implements DialListener {

    private static final int MAX_ATTEMPTS = 3;

    private final GatewayRoutes routes;
    private final ServerAddress server;
    private final EventLoop loop;
    private final BiConsumer<InetSocketAddress, DialListener> connect;
    private final DialListener listener;
    private final Deque<InetSocketAddress> remaining;

    GatewayDial(
            GatewayRoutes routes,
            ServerAddress server,
            EventLoop loop,
            BiConsumer<InetSocketAddress, DialListener> connect,
            DialListener listener) {
        this.routes = routes;
        this.server = server;
        this.loop = loop;
        this.connect = connect;
        this.listener = listener;
        this.remaining = new ArrayDeque<>(
                routes.gateways(server).stream().limit(MAX_ATTEMPTS).toList());
    }

    void begin() {
        onLoop(() -> next(
                CallFailedException.unconnected("no mesh gateway leads to datacenter " + server.datacenter(), null)));
    }

    private void next(CallFailedException lastFailure) {
        InetSocketAddress gateway = remaining.peek();
        if (gateway == null) {
            listener.failed(lastFailure);
            return;
        }
        routes.resolve(
                gateway,
                resolved -> onLoop(() -> {
                    if (resolved == null) {
                        failed(CallFailedException.unconnected(
                                "dial tcp: lookup " + gateway.getHostString() + ": no such host", null));
                    } else {
                        connect.accept(resolved, this);
                    }
                }));
    }

    private void onLoop(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException shutDown) {
            listener.failed(CallFailedException.unconnected(ConnectionPool.SHUT_DOWN, shutDown));
        }
    }

    @Override
    public void connected(Channel channel) {
        listener.connected(channel);
    }

    @Override
    public void failed(CallFailedException cause) {
        routes.failed(server, remaining.remove());
        next(cause);
    }
}
