package dev.praetor.agent.http;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.time.Clock;
import dev.praetor.base.tls.ServerTls;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP API's listeners with their event loops, one for each core: plain and TLS, on addresses and on Unix sockets. Routes are complete when the server
 * is made.
 */
public final class HttpServer implements AutoCloseable {
    /** Connections above the limit of their client that may {@link Linger} at a time. Further ones are closed at once, so that the limit bounds the open files. */
    static final int MOST_TURNED_AWAY = 64;

    private static final int BACKLOG = 4096;
    private static final long CLOSE_MILLIS = 2000;

    /**
     * Bytes that the system takes for a client beyond those on their way to it. It would otherwise take megabytes at a time, and then none for so long that
     * a slow client looks like one that takes nothing ({@link DrainWatch}).
     */
    private static final long MAX_UNSENT = 128 * 1024;

    private final Edge edge;
    private final EventLoopGroup group;
    private final Map<EventLoop, LoopContext> loops = new HashMap<>();
    private final ListeningSockets listeners;
    private final Semaphore turnedAway = new Semaphore(MOST_TURNED_AWAY);
    /** Closes what is added after it was closed itself. */
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

    /** Makes a server that nobody measures, on the clock of the machine. */
    public HttpServer(Routes routes, LiveSettings settings) {
        this(routes, settings, RequestObserver.NONE, Clock.SYSTEM);
    }

    public HttpServer(Routes routes, LiveSettings settings, RequestObserver observer, Clock clock) {
        this(routes, settings, observer, clock, Runtime.getRuntime().availableProcessors(), BodyMemory.ofProcess());
    }

    HttpServer(
            Routes routes,
            LiveSettings settings,
            RequestObserver observer,
            Clock clock,
            int threads,
            BodyMemory memory) {
        edge = new Edge(
                new Dispatcher(routes, settings, observer),
                settings,
                new ConnectionLimits(settings),
                memory,
                new Workers(),
                clock);
        IoHandlerFactory handlers = Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        group = new MultiThreadIoEventLoopGroup(threads, new DefaultThreadFactory("http", true), handlers);
        listeners = new ListeningSockets(group);
        for (EventExecutor executor : group) {
            EventLoop loop = (EventLoop) executor;
            loops.put(loop, new LoopContext(loop, new AnswerWriter(settings)));
        }
    }

    /** Its event loops, which end with it: for ports that other protocols are served on. */
    public EventLoopGroup loops() {
        return group;
    }

    /**
     * Listens on an address, without TLS.
     *
     * @return the address, with the port that was chosen when 0 was asked for
     * @throws IOException when the address cannot be had
     */
    public InetSocketAddress bind(InetSocketAddress address) throws IOException {
        return bind(address, null);
    }

    /**
     * Listens on an address.
     *
     * @param tls asked at every connection; {@code null} for plain HTTP
     * @return the address, with the port that was chosen when 0 was asked for
     * @throws IOException when the address cannot be had
     */
    public InetSocketAddress bind(InetSocketAddress address, @Nullable Supplier<ServerTls> tls) throws IOException {
        ServerBootstrap bootstrap = bootstrap(tls);
        if (Epoll.isAvailable()) {
            bootstrap.childOption(EpollChannelOption.TCP_NOTSENT_LOWAT, MAX_UNSENT);
        }
        try {
            return listeners.bind(address, bootstrap);
        } catch (IOException cause) {
            throw new IOException("listen tcp " + GoAddress.text(address) + ": " + cause.getMessage(), cause);
        }
    }

    /**
     * Listens on a Unix socket, in place of a file that stands there.
     *
     * @param tls asked at every connection; {@code null} for plain HTTP
     * @throws IOException with Go's text, when the socket cannot be made or given to whom it should belong
     */
    public void bind(Path socket, UnixSocketFile owner, @Nullable Supplier<ServerTls> tls) throws IOException {
        listeners.bind(socket, owner, bootstrap(tls));
    }

    private ServerBootstrap bootstrap(@Nullable Supplier<ServerTls> tls) {
        return new ServerBootstrap()
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childHandler(new Acceptor(tls));
    }

    /** Refuses new connections from now on; those that there are stay until {@link #close}. Returns at once. */
    @SuppressWarnings("FutureReturnValueIgnored") // close() waits for it
    public void stopListening() {
        listeners.close();
    }

    /** Closes the listeners and, with the event loops, all connections; what they wait for is cancelled. */
    @Override
    public void close() {
        listeners.close().awaitUninterruptibly();
        // A loop that is told to end may do so before it has closed its connections, whose clients would then wait for
        // ever.
        connections.close().awaitUninterruptibly(CLOSE_MILLIS);
        group.shutdownGracefully(0, CLOSE_MILLIS, TimeUnit.MILLISECONDS).awaitUninterruptibly();
        edge.workers().close();
        loops.values().forEach(loop -> loop.sharedBody().release());
    }

    /** Makes a connection of each accepted channel, or turns the client away. */
    @SuppressWarnings(
            "FutureReturnValueIgnored") // closing a channel that serves nobody has no outcome worth waiting for
    private final class Acceptor extends ChannelInitializer<Channel> {
        private final @Nullable Supplier<ServerTls> tls;

        Acceptor(@Nullable Supplier<ServerTls> tls) {
            this.tls = tls;
        }

        @Override
        protected void initChannel(Channel channel) {
            LoopContext loop = loops.get(channel.eventLoop());
            if (loop == null) {
                channel.close();
                return;
            }
            InetSocketAddress remote = ListeningSockets.client(channel);
            if (!edge.limits().acquire(remote)) {
                turnAway(channel);
                return;
            }
            if (tls != null) {
                channel.pipeline()
                        .addLast(new TlsGate(tls.get(), edge.settings().get().handshakeTimeout()));
            }
            channel.pipeline().addLast(new HttpConnection(edge, loop, channel, remote));
            connections.add(channel);
        }

        /** A client of an HTTPS port gets no answer, as in Consul: there was no handshake yet. */
        private void turnAway(Channel channel) {
            if (tls != null) {
                channel.close();
                return;
            }
            byte[] answer = Refusal.TOO_MANY_CONNECTIONS.bytes();
            if (turnedAway.tryAcquire()) {
                channel.closeFuture().addListener(_ -> turnedAway.release());
                Linger.afterAnswer(channel, answer);
            } else {
                channel.writeAndFlush(Unpooled.wrappedBuffer(answer)).addListener(ChannelFutureListener.CLOSE);
            }
        }
    }
}
