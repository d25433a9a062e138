package dev.praetor.agent.dns.edge;

import dev.praetor.base.socket.SleepingEventLoopGroup;
import dev.praetor.base.socket.TcpOptions;
import dev.praetor.base.time.Clock;
import io.netty.bootstrap.AbstractBootstrap;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.unix.UnixChannelOption;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The DNS sockets, on dedicated event loops so that other work cannot delay responses. With epoll, each loop has a UDP
 * socket on the same port, the kernel spreads clients across them, and packets are read and written in batches. The
 * receive buffer bounds how long a packet waits. Created and closed by a single owner.
 */
final class DnsListener implements AutoCloseable {

    /** The kernel truncates longer queries, which are then rejected. */
    static final int MAX_DATAGRAM_LENGTH = 2048;

    private static final int MAX_LOOPS = 4;
    private static final int DATAGRAM_BATCH_SIZE = 32;

    /** Holds a few hundred queries, or a few milliseconds of load. Any further queries would be answered too late. */
    private static final int RECEIVE_BUFFER = 256 * 1024;

    private static final int MAX_CONNECTIONS = 4096;
    private static final int IDLE_SECONDS = 8;
    private static final int MAX_MESSAGE_LENGTH = 65535;

    private final Transport transport;
    private final EventLoopGroup group;
    private final Map<EventLoop, Responder> responders = new HashMap<>();
    private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final List<Ipv6Sockets> ipv6Sockets = new ArrayList<>();
    private final AtomicInteger connections = new AtomicInteger();

    DnsListener() {
        transport = Transport.best();
        int loops = Math.clamp(Runtime.getRuntime().availableProcessors(), 1, MAX_LOOPS);
        group = new SleepingEventLoopGroup(loops, "dns", transport.handlers());
    }

    /** Returns a client for upstream servers that uses these event loops. */
    Upstream upstream() {
        return new Upstream(group, transport);
    }

    /**
     * Sets the resolvers. Call before binding the first address.
     *
     * @param randoms creates a generator for each event loop
     */
    void respondWith(
            Supplier<Resolver> resolvers, Clock clock, DnsTelemetry telemetry, Supplier<RandomGenerator> randoms) {
        for (EventExecutor executor : group) {
            EventLoop loop = (EventLoop) executor;
            responders.put(
                    loop,
                    new Responder(loop, PooledByteBufAllocator.DEFAULT, resolvers, clock, telemetry, randoms.get()));
        }
    }

    /**
     * Handles a message from another transport on one of these event loops. See {@link Responder#respond} for the
     * parameters.
     */
    void respond(
            byte[] message,
            boolean tcp,
            InetAddress client,
            Supplier<Resolver> resolver,
            Consumer<@Nullable ByteBuf> callback) {
        EventLoop loop = group.next();
        loop.execute(() -> {
            Responder responder = responders.get(loop);
            if (responder == null) {
                callback.accept(null);
            } else {
                responder.respond(message, message.length, tcp, client, resolver, callback);
            }
        });
    }

    /**
     * Listens on a UDP address.
     *
     * @return the bound address
     * @throws IOException if the address cannot be bound
     */
    InetSocketAddress bindUdp(InetSocketAddress address) throws IOException {
        if (!transport.epoll()) {
            return bindUdp(address, false, null);
        }
        InetSocketAddress bound = address;
        // Check that the port is free, because SO_REUSEPORT would also share it with another process.
        try (DatagramSocket probe = new DatagramSocket(address)) {
            bound = new InetSocketAddress(address.getAddress(), probe.getLocalPort());
            // A child process that is starting holds a copy of this socket, which must not block the next ones.
            probe.setOption(StandardSocketOptions.SO_REUSEPORT, true);
        }
        Ipv6Sockets ipv6 = address.getAddress().isAnyLocalAddress()
                ? new Ipv6Sockets(bound.getPort(), Ipv6Sockets::ofHost, this::openOnEachLoop)
                : null;
        boolean servesIpv6 = false;
        for (EventLoop ignored : responders.keySet()) {
            servesIpv6 = bindUdp(bound, true, ipv6).getAddress() instanceof Inet6Address;
        }
        if (ipv6 != null && servesIpv6) {
            ipv6Sockets.add(ipv6);
            ipv6.scan();
        }
        return bound;
    }

    private List<ChannelFuture> openOnEachLoop(InetSocketAddress address) {
        return responders.keySet().stream().map(loop -> open(loop, address)).toList();
    }

    private InetSocketAddress bindUdp(InetSocketAddress address, boolean shared, @Nullable Ipv6Sockets ipv6)
            throws IOException {
        // Only epoll reports a datagram's destination address.
        boolean wildcard = shared && address.getAddress().isAnyLocalAddress();
        Bootstrap bootstrap = datagrams(shared).group(group).handler(new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                PerAddressSockets perAddress = wildcard
                        ? new PerAddressSockets(channel.eventLoop(), local -> open(channel.eventLoop(), local))
                        : null;
                installHandler(channel, perAddress, ipv6);
            }
        });
        if (wildcard) {
            bootstrap.option(EpollChannelOption.IP_RECVORIGDSTADDR, true);
        }
        return bind(bootstrap, address);
    }

    private InetSocketAddress bind(AbstractBootstrap<?, ?> bootstrap, InetSocketAddress address) throws IOException {
        try {
            Channel channel = bootstrap.bind(address).sync().channel();
            channels.add(channel);
            return (InetSocketAddress) channel.localAddress();
        } catch (InterruptedException cause) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while binding " + address, cause);
        } catch (Exception cause) {
            throw new IOException(cause.getMessage(), cause);
        }
    }

    /** Opens a socket for a specific address next to the wildcard socket. */
    private ChannelFuture open(EventLoop loop, InetSocketAddress address) {
        ChannelFuture bound = datagrams(true)
                .group(loop)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        installHandler(channel, null, null);
                    }
                })
                .bind(address);
        channels.add(bound.channel());
        return bound;
    }

    private void installHandler(Channel channel, @Nullable PerAddressSockets perAddress, @Nullable Ipv6Sockets ipv6) {
        Responder responder = responders.get(channel.eventLoop());
        if (responder != null) {
            channel.pipeline().addLast(new UdpQueries(responder, perAddress, ipv6));
        }
    }

    private Bootstrap datagrams(boolean shared) {
        Bootstrap bootstrap = new Bootstrap()
                .channel(transport.datagram())
                .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .option(ChannelOption.SO_RCVBUF, RECEIVE_BUFFER);
        if (shared) {
            bootstrap
                    .option(UnixChannelOption.SO_REUSEPORT, true)
                    .option(EpollChannelOption.MAX_DATAGRAM_PAYLOAD_SIZE, MAX_DATAGRAM_LENGTH)
                    .option(
                            ChannelOption.RECVBUF_ALLOCATOR,
                            new FixedRecvByteBufAllocator(MAX_DATAGRAM_LENGTH * DATAGRAM_BATCH_SIZE));
        } else {
            bootstrap.option(
                    ChannelOption.RECVBUF_ALLOCATOR,
                    new FixedRecvByteBufAllocator(MAX_DATAGRAM_LENGTH).maxMessagesPerRead(DATAGRAM_BATCH_SIZE));
        }
        return bootstrap;
    }

    /**
     * Listens on a TCP address.
     *
     * @return the bound address
     * @throws IOException if the address cannot be bound
     */
    InetSocketAddress bindTcp(InetSocketAddress address) throws IOException {
        ServerBootstrap bootstrap = TcpOptions.server(group)
                .channel(transport.listener())
                .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(32 * 1024, 128 * 1024))
                .childHandler(new Acceptor());
        return bind(bootstrap, address);
    }

    /** Sets up an accepted connection, or closes it if the limit is reached. */
    private final class Acceptor extends ChannelInitializer<Channel> {
        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // no need to wait for the close
        protected void initChannel(Channel channel) {
            channels.add(channel);
            Responder responder = responders.get(channel.eventLoop());
            if (connections.incrementAndGet() > MAX_CONNECTIONS || responder == null) {
                connections.decrementAndGet();
                channel.close();
                return;
            }
            channel.pipeline()
                    .addLast(
                            new IdleStateHandler(0, 0, IDLE_SECONDS),
                            new LengthFieldBasedFrameDecoder(MAX_MESSAGE_LENGTH + 2, 0, 2, 0, 2),
                            new TcpQueries(responder, connections::decrementAndGet));
        }
    }

    /** Closes all sockets and abandons pending queries. */
    @Override
    public void close() {
        ipv6Sockets.forEach(Ipv6Sockets::stop);
        channels.close().awaitUninterruptibly();
        // Without a quiet period, a loop that just ran tasks exits before closing its connections. A quiet period makes
        // the loop sleep for 100 ms, unless it is so short that it has already elapsed.
        group.shutdownGracefully(1, 2_000_000_000, TimeUnit.NANOSECONDS).awaitUninterruptibly();
    }
}
