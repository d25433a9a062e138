package dev.praetor.agent.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.ChannelGroupFuture;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;

/**
 * A server's listening TCP and Unix sockets. The bootstrap passed with each socket configures its connections. Owned by
 * the server.
 */
public final class ListeningSockets {

    /** The address reported for Unix socket clients. */
    private static final InetSocketAddress UNIX_CLIENT = InetSocketAddress.createUnresolved("@", 0);

    private final boolean epoll = Epoll.isAvailable();
    private final EventLoopGroup group;
    private final ChannelGroup open = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);

    /**
     * @param group the event loops: epoll if available, otherwise NIO
     */
    public ListeningSockets(EventLoopGroup group) {
        this.group = group;
    }

    /** Returns the remote address of an accepted connection. */
    public static InetSocketAddress client(Channel connection) {
        return connection.remoteAddress() instanceof InetSocketAddress address ? address : UNIX_CLIENT;
    }

    /**
     * Listens on an address.
     *
     * @return the bound address, with the actual port if 0 was requested
     * @throws IOException with the system's message if the address cannot be bound
     */
    public InetSocketAddress bind(InetSocketAddress address, ServerBootstrap server) throws IOException {
        server.channel(epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true);
        return (InetSocketAddress) listen(address, server).localAddress();
    }

    /**
     * Listens on a Unix socket, replacing any existing file.
     *
     * @throws IOException with Go's message if the socket cannot be created or its ownership cannot be set
     */
    public void bind(Path socket, UnixSocketFile owner, ServerBootstrap server) throws IOException {
        UnixSocketFile.clear(socket);
        server.channel(epoll ? EpollServerDomainSocketChannel.class : NioServerDomainSocketChannel.class);
        SocketAddress address = epoll ? new DomainSocketAddress(socket.toString()) : UnixDomainSocketAddress.of(socket);
        try {
            listen(address, server);
        } catch (IOException cause) {
            throw new IOException("listen unix " + socket + ": bind: " + BindErrors.reason(cause), cause);
        }
        owner.apply(socket);
    }

    private Channel listen(SocketAddress address, ServerBootstrap server) throws IOException {
        server.group(group).childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT);
        try {
            Channel channel = server.bind(address).sync().channel();
            open.add(channel);
            return channel;
        } catch (InterruptedException cause) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while binding " + address, cause);
        } catch (Exception cause) {
            throw new IOException(cause.getMessage(), cause);
        }
    }

    /** Stops accepting connections and leaves existing ones open. Does not block. */
    public ChannelGroupFuture close() {
        return open.close();
    }
}
