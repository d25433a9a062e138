package dev.praetor.agent.grpc;

import dev.praetor.agent.http.ListeningSockets;
import dev.praetor.agent.http.UnixSocketFile;
import dev.praetor.base.tls.ServerTls;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.ChannelTakeover;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Listeners whose clients speak gRPC, on event loops of others: plain and TLS, on addresses and on Unix sockets. What is answered is made when the first client
 * comes. Made and closed by one owner.
 */
@SuppressWarnings("FutureReturnValueIgnored") // closing has no outcome worth waiting for
public final class GrpcServer implements AutoCloseable {

    private static final int BACKLOG = 1024;

    /** Connections at the same time. The service limits those of each address, and their memory. */
    private static final int MOST_CONNECTIONS = 16_384;

    private static final long CLOSE_MILLIS = 2000;

    /** The alert {@code internal_error}: there is no certificate to show. */
    private static final byte[] NO_CERTIFICATE = {0x15, 3, 1, 0, 2, 2, 80};

    private final Supplier<ChannelTakeover> service;
    private final Supplier<Duration> handshakeTimeout;
    private final ListeningSockets listeners;
    /** Closes what is added after it was closed itself. */
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

    /**
     * Makes one that does not listen yet.
     *
     * @param group the event loops that it shares with others, who close them later
     * @param service takes the connections; asked for each of them, on any event loop
     * @param handshakeTimeout how long a client has to agree on TLS; zero for any time
     */
    public GrpcServer(EventLoopGroup group, Supplier<ChannelTakeover> service, Supplier<Duration> handshakeTimeout) {
        listeners = new ListeningSockets(group);
        this.service = service;
        this.handshakeTimeout = handshakeTimeout;
    }

    /**
     * Listens on an address.
     *
     * @param tls asked at every connection; {@code null} for none
     * @return the address, with the port that was chosen when 0 was asked for
     * @throws IOException when it cannot be had
     */
    public InetSocketAddress bind(InetSocketAddress address, @Nullable Supplier<ServerTls> tls) throws IOException {
        return listeners.bind(address, bootstrap(tls));
    }

    /** The same on a Unix socket, in place of a file that stands there. */
    public void bind(Path socket, UnixSocketFile owner, @Nullable Supplier<ServerTls> tls) throws IOException {
        listeners.bind(socket, owner, bootstrap(tls));
    }

    private ServerBootstrap bootstrap(@Nullable Supplier<ServerTls> tls) {
        return new ServerBootstrap().option(ChannelOption.SO_BACKLOG, BACKLOG).childHandler(new Acceptor(tls));
    }

    /** Closes the listeners and all connections. Idempotent. */
    @Override
    public void close() {
        listeners.close().awaitUninterruptibly(CLOSE_MILLIS);
        connections.close().awaitUninterruptibly(CLOSE_MILLIS);
    }

    /** Hands each accepted connection over, behind TLS where that is spoken. */
    private final class Acceptor extends ChannelInitializer<Channel> {

        private final @Nullable Supplier<ServerTls> tls;

        Acceptor(@Nullable Supplier<ServerTls> tls) {
            this.tls = tls;
        }

        @Override
        protected void initChannel(Channel channel) {
            if (connections.size() >= MOST_CONNECTIONS) {
                channel.close();
                return;
            }
            connections.add(channel);
            if (tls != null) {
                SslHandler handler = tls.get().handler(channel.alloc());
                if (handler == null) {
                    channel.writeAndFlush(Unpooled.wrappedBuffer(NO_CERTIFICATE))
                            .addListener(ChannelFutureListener.CLOSE);
                    return;
                }
                handler.setHandshakeTimeoutMillis(handshakeTimeout.get().toMillis());
                channel.pipeline().addLast(handler);
            }
            service.get().take(channel, new CallOrigin(ListeningSockets.client(channel), false));
        }
    }
}
