package dev.praetor.gossip.transport;

import dev.praetor.base.socket.SleepingEventLoopGroup;
import dev.praetor.base.socket.TcpOptions;
import dev.praetor.base.time.Clock;
import dev.praetor.gossip.swim.Transport;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The socket transport: UDP for packets and TCP for streams, on the same address and port. One thread does all I/O.
 * Slow work, such as compressing a large state or resolving a host name, runs on other threads. Thread-safe.
 */
public final class NettyTransport implements Transport {

    private static final Logger LOG = LoggerFactory.getLogger("agent.gossip");

    /** The limit on concurrent host name lookups. */
    private static final int MAX_LOOKUPS = 4;

    /** The maximum datagram size. */
    private static final int MAX_PACKET_SIZE = 65_536;

    /** The requested receive buffer size. The kernel may grant less. */
    private static final int SOCKET_BUFFER = 2 * 1024 * 1024;

    /** Netty would read one packet in each pass of the loop, so busy streams could delay pings and their acks. */
    private static final int PACKETS_PER_READ = 16;

    /** Packets are dropped while more than this many bytes are waiting to be written. */
    private static final int MAX_UNSENT_BYTES = 1024 * 1024;

    /** The number of attempts to find an ephemeral port that is free for both TCP and UDP. */
    private static final int PORT_TRIES = 10;

    private final EventLoopGroup group;
    private final boolean epoll = Epoll.isAvailable();
    private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
    private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
    /** The system resolver blocks in native code, which would pin a virtual thread's carrier. */
    private final ThreadPoolExecutor lookups;

    private final StreamBudget budget = new StreamBudget();
    private final Duration streamTimeout;
    private final Clock clock;
    private final Channel packets;
    private final InetSocketAddress address;
    private volatile @Nullable Receiver receiver;

    private NettyTransport(String name, InetSocketAddress bindAddress, Duration streamTimeout, Clock clock)
            throws IOException {
        this.streamTimeout = streamTimeout;
        this.clock = clock;
        lookups = new ThreadPoolExecutor(
                MAX_LOOKUPS,
                MAX_LOOKUPS,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new DefaultThreadFactory(name + "-lookups", true));
        lookups.allowCoreThreadTimeOut(true);
        IoHandlerFactory handlers = epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        group = new SleepingEventLoopGroup(1, name, handlers);
        try {
            packets = listen(bindAddress);
            address = (InetSocketAddress) packets.localAddress();
        } catch (IOException cause) {
            close();
            throw cause;
        }
    }

    /**
     * Binds the sockets. Delivery begins with {@link #start}.
     *
     * @param name the thread name
     * @param address port 0 picks a port that is free for both TCP and UDP
     * @param streamTimeout how long an inbound stream may take to send its message, and again to read the response
     * @param clock timestamps inbound packets
     * @throws IOException with memberlist's message if the address cannot be bound
     */
    public static NettyTransport listen(String name, InetSocketAddress address, Duration streamTimeout, Clock clock)
            throws IOException {
        return new NettyTransport(name, address, streamTimeout, clock);
    }

    private Channel listen(InetSocketAddress bindAddress) throws IOException {
        for (int tries = 1; ; tries++) {
            Channel streams = bindStreams(bindAddress);
            try {
                Channel bound = bindPackets((InetSocketAddress) streams.localAddress());
                channels.add(streams);
                channels.add(bound);
                return bound;
            } catch (IOException cause) {
                streams.close().awaitUninterruptibly();
                if (bindAddress.getPort() != 0 || tries == PORT_TRIES) {
                    throw cause;
                }
            }
        }
    }

    private Channel bindStreams(InetSocketAddress bindAddress) throws IOException {
        ServerBootstrap bootstrap = TcpOptions.server(group)
                .channel(epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
                .option(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accept(channel);
                    }
                });
        return await(() -> bootstrap.bind(bindAddress).sync().channel(), "TCP", bindAddress);
    }

    private Channel bindPackets(InetSocketAddress bindAddress) throws IOException {
        Bootstrap bootstrap = new Bootstrap()
                .group(group)
                .channel(epoll ? EpollDatagramChannel.class : NioDatagramChannel.class)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.SO_RCVBUF, SOCKET_BUFFER)
                .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .option(
                        ChannelOption.RECVBUF_ALLOCATOR,
                        new FixedRecvByteBufAllocator(MAX_PACKET_SIZE).maxMessagesPerRead(PACKETS_PER_READ))
                .option(
                        ChannelOption.WRITE_BUFFER_WATER_MARK,
                        new WriteBufferWaterMark(MAX_UNSENT_BYTES / 2, MAX_UNSENT_BYTES))
                .handler(new PacketHandler(clock, this::deliver));
        return await(() -> bootstrap.bind(bindAddress).sync().channel(), "UDP", bindAddress);
    }

    /** A blocking bind. */
    private interface Binding {
        Channel bind() throws InterruptedException;
    }

    private static Channel await(Binding binding, String network, InetSocketAddress bindAddress) throws IOException {
        try {
            return binding.bind();
        } catch (InterruptedException cause) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while binding " + bindAddress, cause);
        } catch (Exception cause) {
            throw (BindException) new BindException(NetworkErrors.listen(network, bindAddress, cause)).initCause(cause);
        }
    }

    @Override
    public InetSocketAddress address() {
        return address;
    }

    @Override
    public void start(Receiver target) {
        receiver = target;
        channels.forEach(channel -> channel.config().setAutoRead(true));
    }

    private void deliver(InetSocketAddress from, byte[] packet, long arrivedNanos) {
        Receiver target = receiver;
        if (target != null) {
            target.packet(from, packet, arrivedNanos);
        }
    }

    /** Serves an inbound stream. Call it on the channel's event loop. */
    void accept(Channel channel) {
        Receiver target = receiver;
        StreamBudget.Share share = target == null ? null : budget.open();
        if (target == null || share == null) {
            channel.close().addListener(ignored -> {});
            return;
        }
        channels.add(channel);
        channel.pipeline().addLast(new IncomingHandler(target, workers, share, streamTimeout));
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // packets are best effort
    public void send(InetSocketAddress to, byte[] packet) {
        if (packets.isWritable()) {
            packets.writeAndFlush(new DatagramPacket(Unpooled.wrappedBuffer(packet), to), packets.voidPromise());
        }
    }

    @Override
    public void exchange(
            InetSocketAddress to,
            Supplier<byte[]> message,
            boolean expectResponse,
            Duration timeout,
            Consumer<ExchangeResult> done) {
        OutgoingExchange exchange = new OutgoingExchange(to, expectResponse, timeout, done);
        prepare(exchange, message, bytes -> {
            Bootstrap bootstrap = TcpOptions.client(group)
                    .channel(epoll ? EpollSocketChannel.class : NioSocketChannel.class)
                    .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT);
            exchange.start(bootstrap, bytes, channels);
        });
    }

    /** Encodes the message of an exchange on a worker thread, then passes it on. */
    void prepare(OutgoingExchange exchange, Supplier<byte[]> message, Consumer<byte[]> send) {
        execute(workers, () -> {
            byte[] bytes;
            try {
                bytes = message.get();
            } catch (RuntimeException cause) {
                exchange.fail(false, String.valueOf(cause.getMessage()));
                return;
            }
            send.accept(bytes);
        });
    }

    @Override
    public void resolve(String host, Consumer<Resolved> done) {
        execute(lookups, () -> done.accept(HostLookup.resolve(host)));
    }

    /** Runs a task, or drops it if the transport is closed. */
    private static void execute(ExecutorService executor, Runnable task) {
        try {
            executor.execute(task);
        } catch (RejectedExecutionException stopped) {
            LOG.trace("dropped a task because the transport is closed", stopped);
        }
    }

    @Override
    public void close() {
        channels.close().awaitUninterruptibly();
        group.shutdownGracefully(0, 2000, TimeUnit.MILLISECONDS).awaitUninterruptibly();
        workers.shutdownNow();
        lookups.shutdownNow();
    }
}
