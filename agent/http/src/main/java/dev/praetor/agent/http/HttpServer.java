package dev.praetor.agent.http;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.socket.AcceptBatch;
import dev.praetor.base.socket.SleepingEventLoopGroup;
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
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP API's listeners and event loops, by default one loop per core. Serves plain HTTP and TLS on TCP addresses and
 * Unix sockets, and HTTP/2 where TLS negotiates it. All routes must be registered before the server is created.
 */
public final class HttpServer implements AutoCloseable {
    /**
     * The maximum number of over-limit connections that may {@link Linger} at a time. Further ones are closed
     * immediately, so that the connection limit still bounds open files.
     */
    static final int MAX_REJECTED = 64;

    private static final int BACKLOG = 4096;
    private static final long CLOSE_MILLIS = 2000;

    /** How long {@link #drain} waits for requests. */
    private static final int DRAIN_SECONDS = 5;

    /**
     * How long {@link #drain} leaves idle connections open. A write that crosses the close has an unknown outcome, so a
     * busy client must learn of the close from a response.
     */
    private static final Duration IDLE_GRACE = Duration.ofMillis(250);

    /**
     * The maximum number of unsent bytes that the kernel buffers per client. Without a limit it accepts megabytes at
     * once and then nothing for so long that a slow client looks stalled ({@link WriteStallDetector}).
     */
    private static final long MAX_UNSENT = 128 * 1024;

    private final HttpServerContext serverContext;
    private final EventLoopGroup group;
    private final boolean ownsLoops;
    private final Map<EventLoop, LoopContext> loops = new HashMap<>();
    private final ListeningSockets listeners;
    private final Semaphore lingerPermits = new Semaphore(MAX_REJECTED);
    private final WaitingConnections waiting = new WaitingConnections();
    /** Once closed, this group also closes any channel added later. */
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

    /** Creates a server with no request observer and the system clock. */
    public HttpServer(Routes routes, LiveSettings settings) {
        this(routes, settings, RequestObserver.NONE, RequestAuditor.NONE, Clock.SYSTEM, null);
    }

    /**
     * Creates a server that is not listening yet.
     *
     * @param shared event loops that the caller closes after this server, or {@code null} for the server's own. They
     *     must use epoll if it is available
     */
    public HttpServer(
            Routes routes,
            LiveSettings settings,
            RequestObserver observer,
            RequestAuditor auditor,
            Clock clock,
            @Nullable EventLoopGroup shared) {
        this(
                routes,
                settings,
                observer,
                auditor,
                clock,
                shared == null ? newLoops(Runtime.getRuntime().availableProcessors()) : shared,
                shared == null,
                BodyMemory.ofProcess());
    }

    HttpServer(
            Routes routes,
            LiveSettings settings,
            RequestObserver observer,
            RequestAuditor auditor,
            Clock clock,
            int threads,
            BodyMemory memory) {
        this(routes, settings, observer, auditor, clock, newLoops(threads), true, memory);
    }

    private HttpServer(
            Routes routes,
            LiveSettings settings,
            RequestObserver observer,
            RequestAuditor auditor,
            Clock clock,
            EventLoopGroup group,
            boolean ownsLoops,
            BodyMemory memory) {
        this.group = group;
        this.ownsLoops = ownsLoops;
        serverContext =
                HttpServerContext.of(new Dispatcher(routes, settings, observer), settings, memory, auditor, clock);
        listeners = new ListeningSockets(group);
        for (EventExecutor executor : group) {
            EventLoop loop = (EventLoop) executor;
            loops.put(loop, new LoopContext(loop, new ResponseWriter(settings)));
        }
    }

    private static EventLoopGroup newLoops(int threads) {
        IoHandlerFactory handlers = Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        return new SleepingEventLoopGroup(threads, "http", handlers);
    }

    /** Returns the event loops, for listeners of other protocols, which must be closed before this server. */
    public EventLoopGroup loops() {
        return group;
    }

    /**
     * Listens on an address without TLS.
     *
     * @return the bound address, with the actual port if 0 was requested
     * @throws IOException if the address cannot be bound
     */
    public InetSocketAddress bind(InetSocketAddress address) throws IOException {
        return bind(address, null);
    }

    /**
     * Listens on an address.
     *
     * @param tls called for each connection; {@code null} for plain HTTP
     * @return the bound address, with the actual port if 0 was requested
     * @throws IOException if the address cannot be bound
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

    /** Makes later calls of {@code bind} use an inherited socket if one has their address. */
    public void inherit(InheritedSockets sockets) {
        listeners.inherit(sockets);
    }

    /**
     * Listens on a Unix socket, replacing any existing file.
     *
     * @param tls called for each connection; {@code null} for plain HTTP
     * @throws IOException with Go's message if the socket cannot be created or its ownership cannot be set
     */
    public void bind(Path socket, UnixSocketFile owner, @Nullable Supplier<ServerTls> tls) throws IOException {
        listeners.bind(socket, owner, bootstrap(tls));
    }

    /** Sets whether the listeners accept connections, which is the default, or leave them waiting. */
    public void setAccepting(boolean accepting) {
        listeners.setAccepting(accepting);
    }

    private ServerBootstrap bootstrap(@Nullable Supplier<ServerTls> tls) {
        ServerBootstrap bootstrap = new ServerBootstrap()
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childHandler(new Acceptor(tls));
        // Handshakes start one at a time, and a connection that waits in the kernel does not count against a limit.
        return tls == null ? AcceptBatch.enable(bootstrap) : bootstrap;
    }

    /**
     * Stops accepting connections, and tells HTTP/2 clients to start no more requests. Existing connections stay open
     * until {@link #close}. Does not block.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // close() waits for it
    public void stopListening() {
        listeners.close();
        signal(Http2Gate.Event.SHUTDOWN);
    }

    /**
     * Stops listening, and blocks until the requests in progress have their responses, for a few seconds at most.
     * Blocking queries respond early with the current result. Streamed responses may never end, so they get a second.
     */
    public void drain() {
        drain(IDLE_GRACE);
    }

    void drain(Duration idleGrace) {
        listeners.close().awaitUninterruptibly();
        serverContext.draining().set(true);
        signal(Http2Gate.Event.SHUTDOWN);
        connections.newCloseFuture().awaitUninterruptibly(idleGrace.toMillis());
        signal(Http2Gate.Event.DRAIN);
        // A connection that was just accepted joins the group on its own loop.
        loops.keySet().forEach(loop -> loop.submit(() -> {}).awaitUninterruptibly(CLOSE_MILLIS));
        for (int second = 0; second < DRAIN_SECONDS; second++) {
            if (connections.newCloseFuture().awaitUninterruptibly(1, TimeUnit.SECONDS)) {
                return;
            }
            signal(Http2Gate.Event.CLOSE_IF_IDLE);
        }
    }

    private void signal(Http2Gate.Event event) {
        connections.forEach(each -> each.pipeline().fireUserEventTriggered(event));
    }

    /** Closes the listeners, all connections and the server's own event loops. Pending requests are canceled. */
    @Override
    public void close() {
        listeners.close().awaitUninterruptibly();
        // A loop may shut down before it closes its connections, which would leave their clients waiting forever.
        connections.close().awaitUninterruptibly(CLOSE_MILLIS);
        if (ownsLoops) {
            group.shutdownGracefully(0, CLOSE_MILLIS, TimeUnit.MILLISECONDS).awaitUninterruptibly();
        }
        serverContext.workers().close();
        loops.values().forEach(LoopContext::release);
    }

    /** Sets up each accepted channel, or rejects a client that is over its connection limit. */
    @SuppressWarnings("FutureReturnValueIgnored") // nothing waits for a rejected channel to close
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
            if (serverContext.connections().acquire(remote)) {
                connections.add(channel);
                serve(channel, loop, remote);
            } else if (tls != null && tls.get().offers(ServerTls.HTTP_2)) {
                connections.add(channel);
                waiting.add(
                        channel, () -> serverContext.connections().acquire(remote), () -> serve(channel, loop, remote));
            } else {
                reject(channel);
            }
        }

        /** Serves a connection that has been counted. */
        private void serve(Channel channel, LoopContext loop, InetSocketAddress remote) {
            channel.closeFuture().addListener(_ -> serverContext.connections().release(remote));
            HttpConnection http1 = new HttpConnection(serverContext, loop, channel, remote);
            if (tls != null) {
                TlsGate gate =
                        new TlsGate(tls.get(), serverContext.settings().get().handshakeTimeout(), loop.handshakes());
                channel.pipeline().addLast(gate, new ProtocolSwitch(() -> {
                    channel.pipeline().remove(http1);
                    Http2ServerConnection.install(serverContext, loop, channel, remote);
                }));
            }
            channel.pipeline().addLast(http1);
        }

        /** Rejects a connection. As in Consul, an HTTPS client gets no response because there has been no handshake. */
        private void reject(Channel channel) {
            if (tls != null) {
                channel.close();
                return;
            }
            byte[] response = Rejection.TOO_MANY_CONNECTIONS.bytes();
            if (lingerPermits.tryAcquire()) {
                channel.closeFuture().addListener(_ -> lingerPermits.release());
                Linger.afterResponse(channel, response);
            } else {
                channel.writeAndFlush(Unpooled.wrappedBuffer(response)).addListener(ChannelFutureListener.CLOSE);
            }
        }
    }
}
