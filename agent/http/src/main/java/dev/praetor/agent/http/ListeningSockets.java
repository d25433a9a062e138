package dev.praetor.agent.http;

import dev.praetor.base.socket.TcpOptions;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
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
import java.util.function.Supplier;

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
    private boolean accepting = true;
    private InheritedSockets inherited = InheritedSockets.none();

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
        ServerChannel listening = inherited.take(address);
        if (listening != null) {
            ChannelFactory<ServerChannel> existing = () -> listening;
            TcpOptions.server(group, server).channelFactory(existing);
            return (InetSocketAddress) listen(address, server, server::register).localAddress();
        }
        TcpOptions.server(group, server).channel(epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class);
        return (InetSocketAddress) listen(address, server).localAddress();
    }

    /**
     * Listens on a Unix socket, replacing a stale one.
     *
     * @throws IOException with Go's message if the socket cannot be created or its ownership cannot be set
     */
    public void bind(Path socket, UnixSocketFile owner, ServerBootstrap server) throws IOException {
        UnixSocketFile.clear(socket);
        server.group(group).channel(epoll ? EpollServerDomainSocketChannel.class : NioServerDomainSocketChannel.class);
        SocketAddress address = epoll ? new DomainSocketAddress(socket.toString()) : UnixDomainSocketAddress.of(socket);
        try {
            listen(address, server);
        } catch (IOException cause) {
            throw new IOException("listen unix " + socket + ": bind: " + BindErrors.reason(cause), cause);
        }
        owner.apply(socket);
    }

    void inherit(InheritedSockets sockets) {
        inherited = sockets;
    }

    private Channel listen(SocketAddress address, ServerBootstrap server) throws IOException {
        return listen(address, server, () -> server.bind(address));
    }

    private Channel listen(SocketAddress address, ServerBootstrap server, Supplier<ChannelFuture> start)
            throws IOException {
        server.option(ChannelOption.AUTO_READ, accepting)
                .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT);
        try {
            Channel channel = start.get().sync().channel();
            open.add(channel);
            return channel;
        } catch (InterruptedException cause) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while binding " + address, cause);
        } catch (Exception cause) {
            throw new IOException(cause.getMessage(), cause);
        }
    }

    /** Sets whether current and future sockets accept connections, or leave them waiting in the kernel's backlog. */
    void setAccepting(boolean accepting) {
        this.accepting = accepting;
        open.forEach(channel -> channel.config().setAutoRead(accepting));
    }

    /** Stops accepting connections and leaves existing ones open. Does not block. */
    public ChannelGroupFuture close() {
        return open.close();
    }
}
