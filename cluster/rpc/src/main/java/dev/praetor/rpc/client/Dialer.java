package dev.praetor.rpc.client;

import dev.praetor.base.socket.Dial;
import dev.praetor.base.socket.TcpOptions;
import dev.praetor.base.tls.TlsLibrary;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.TransportSecurity;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Connects to server ports (wire-rpc.md section 1, dialing): TCP with keep-alive and no delay, then byte 3 and TLS if
 * configured, then the protocol byte, all within {@link #TIMEOUT}. TLS uses BoringSSL where possible. If a server
 * turns out to need the JDK, it is dialed once more. Thread-safe and non-blocking.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nothing depends on the result of closing
public final class Dialer {

    /** The timeout for connecting, including the TLS handshake. */
    public static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Raft redials sooner than TCP would retransmit, and finds a peer that has moved. Excludes the TLS handshake. */
    private static final Duration RAFT_CONNECT_TIMEOUT = Duration.ofSeconds(2);

    private final Loops loops;
    private final TransportSecurity security;
    private final @Nullable InetAddress source;
    private final Duration timeout;
    private final @Nullable GatewayRoutes gateways;

    /** Creates a dialer that lets the system choose the source address. */
    public Dialer(Loops loops, TransportSecurity security) {
        this(loops, security, null);
    }

    /**
     * Creates a dialer with a source address.
     *
     * @param source {@code bind_addr}; null or a wildcard lets the system choose
     */
    public Dialer(Loops loops, TransportSecurity security, @Nullable InetAddress source) {
        this(loops, security, source, TIMEOUT);
    }

    Dialer(Loops loops, TransportSecurity security, @Nullable InetAddress source, Duration timeout) {
        this(loops, security, source, timeout, null);
    }

    private Dialer(
            Loops loops,
            TransportSecurity security,
            @Nullable InetAddress source,
            Duration timeout,
            @Nullable GatewayRoutes gateways) {
        this.gateways = gateways;
        this.loops = loops;
        this.security = security;
        this.source = source == null || source.isAnyLocalAddress() ? null : source;
        this.timeout = timeout;
    }

    /**
     * Returns a dialer that reaches other datacenters through mesh gateways, with SNI and ALPN instead of first bytes.
     */
    public Dialer through(GatewayRoutes routes) {
        return new Dialer(loops, security, source, timeout, routes);
    }

    public Loops loops() {
        return loops;
    }

    /** Connects on any event loop. */
    public void dial(ServerAddress server, PortProtocol protocol, DialListener listener) {
        dial(server, protocol, loops.group().next(), listener);
    }

    /** Connects on the given loop, which must be one of the dialer's loops. */
    public void dial(ServerAddress server, PortProtocol protocol, EventLoop loop, DialListener listener) {
        // A snapshot ends with a TLS half-close, after which Netty's BoringSSL engine would read no more.
        TlsLibrary library = protocol == PortProtocol.SNAPSHOT ? TlsLibrary.JDK : TlsLibrary.BORINGSSL;
        if (gateways == null || !gateways.isBehindGateway(server)) {
            dialServer(server, protocol, library, loop, listener);
            return;
        }
        BiConsumer<InetSocketAddress, DialListener> viaGateway = (gateway, attempt) -> dialGateway(
                new ServerAddress(server.datacenter(), server.nodeName(), gateway, true),
                protocol,
                library,
                loop,
                attempt);
        new GatewayDial(gateways, server, loop, viaGateway, listener).begin();
    }

    private void dialServer(
            ServerAddress server, PortProtocol protocol, TlsLibrary library, EventLoop loop, DialListener listener) {
        connect(
                server.address(),
                protocol == PortProtocol.RAFT ? RAFT_CONNECT_TIMEOUT : timeout,
                loop,
                listener,
                channel -> new ConnectionSetup(channel, server, protocol, security, source, timeout, listener)
                        .begin(library, () -> dialServer(server, protocol, TlsLibrary.JDK, loop, listener)));
    }

    private void dialGateway(
            ServerAddress behind, PortProtocol protocol, TlsLibrary library, EventLoop loop, DialListener listener) {
        connect(
                behind.address(),
                timeout,
                loop,
                listener,
                channel -> new ConnectionSetup(channel, behind, protocol, security, source, timeout, listener)
                        .beginThroughGateway(
                                library, () -> dialGateway(behind, protocol, TlsLibrary.JDK, loop, listener)));
    }

    private void connect(
            InetSocketAddress address, Duration limit, EventLoop loop, DialListener listener, Consumer<Channel> setUp) {
        Bootstrap bootstrap = TcpOptions.client(loop)
                .channel(loops.channel())
                .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) limit.toMillis())
                .handler(new ChannelInboundHandlerAdapter());
        ChannelFuture connecting = source == null
                ? bootstrap.connect(Dial.destination(address))
                : bootstrap.connect(Dial.destination(address), new InetSocketAddress(source, 0));
        connecting.addListener(done -> {
            Channel channel = connecting.channel();
            if (!done.isSuccess()) {
                // Netty has closed the channel. Without a free file descriptor, there is none, and this is another
                // thread.
                Runnable fail = () -> listener.failed(DialErrors.of(source, address, done.cause()));
                if (loop.inEventLoop() || loop.isShuttingDown()) {
                    fail.run();
                } else {
                    loop.execute(fail);
                }
                return;
            }
            // The server may have closed the connection before this listener was added. A TLS handler on a closed
            // channel would neither start its handshake nor time out.
            if (!channel.isActive()) {
                listener.failed(DialErrors.of(source, address, new ClosedChannelException()));
                return;
            }
            setUp.accept(channel);
        });
    }
}
