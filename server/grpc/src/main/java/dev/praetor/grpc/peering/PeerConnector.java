package dev.praetor.grpc.peering;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.SocketErrors;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.socket.Deadline;
import dev.praetor.base.socket.HostPort;
import dev.praetor.base.socket.Lookup;
import dev.praetor.base.socket.TcpOptions;
import dev.praetor.base.time.Timers;
import dev.praetor.base.tls.CaCertificates;
import dev.praetor.base.tls.ServerTls;
import dev.praetor.base.tls.ServerTrust;
import dev.praetor.base.tls.TlsEngines;
import dev.praetor.base.tls.TlsException;
import dev.praetor.base.tls.TlsLibrary;
import dev.praetor.base.tls.TlsOptions;
import dev.praetor.grpc.http2.ClientConnection;
import dev.praetor.model.peering.Peering;
import dev.praetor.rpc.Loops;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Opens TLS connections to the servers of peers. Its event loop starts with the first one. Thread-safe. */
@SuppressWarnings("FutureReturnValueIgnored") // There is no need to wait for a close.
final class PeerConnector {

    static final List<String> TLS_VERSIONS = List.of("TLSv1.2", "TLSv1.3");

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(5);

    private static final int SLOW_HANDSHAKE_FACTOR = 4;
    private static final int MAX_SLOW_ADDRESSES = 1024;

    private final Timers timers;
    private final Duration handshakeTimeout;

    /**
     * The addresses whose last handshake timed out. The first timeout is short, to skip a frozen server quickly. The next
     * one is longer, in case the server is only busy.
     */
    private final Set<String> slow = ConcurrentHashMap.newKeySet();

    @GuardedBy("this")
    private @Nullable Loops loops;

    @GuardedBy("this")
    private boolean closed;

    /** An open connection. */
    record Connection(Channel channel, ClientConnection calls) {

        void close() {
            channel.close();
        }
    }

    PeerConnector(Timers timers) {
        this(timers, HANDSHAKE_TIMEOUT);
    }

    PeerConnector(Timers timers, Duration handshakeTimeout) {
        this.timers = timers;
        this.handshakeTimeout = handshakeTimeout;
    }

    /** Connects and verifies the peer's server name against its roots. The caller must consume the reply. */
    Reply<Connection> connect(Peering peering, String address) {
        PendingReply<Connection> reply = new PendingReply<>();
        Thread.ofVirtual().name("peering-dial").start(() -> {
            try (Deadline deadline = new Deadline(timers, CONNECT_TIMEOUT)) {
                InetSocketAddress[] resolved = Lookup.resolve(HostPort.parse(address), deadline);
                InetSocketAddress target = resolved[ThreadLocalRandom.current().nextInt(resolved.length)];
                dial(address, target, engine(peering, target.getPort()), peering.peerServerName(), reply);
            } catch (IOException | TlsException | RuntimeException failure) {
                reply.fail(failure);
            }
        });
        return reply;
    }

    private void dial(
            String address,
            InetSocketAddress target,
            SSLEngine engine,
            String serverName,
            PendingReply<Connection> reply) {
        SslHandler tls = new SslHandler(engine);
        tls.setHandshakeTimeoutMillis(handshakeTimeout.toMillis() * (slow.remove(address) ? SLOW_HANDSHAKE_FACTOR : 1));
        Loops group = loops();
        ChannelFuture connecting = TcpOptions.client(group.group())
                .channel(group.channel())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) CONNECT_TIMEOUT.toMillis())
                .handler(new ChannelInboundHandlerAdapter())
                .connect(target);
        Channel channel = connecting.channel();
        connecting.addListener(connected -> {
            if (!connected.isSuccess()) {
                String reason = connected.cause() instanceof ConnectTimeoutException
                        ? "i/o timeout"
                        : "connect: " + SocketErrors.reason(connected.cause());
                reply.fail(new IOException("connection error: desc = \"transport: Error while dialing: dial tcp "
                        + GoAddress.text(target) + ": " + reason + "\""));
                return;
            }
            channel.pipeline().addLast(tls);
            // HTTP/2 starts at once, because Consul selects no ALPN protocol. Nothing leaves before the handshake ends.
            ClientConnection calls = ClientConnection.over(channel, serverName);
            tls.handshakeFuture().addListener(handshake -> {
                if (handshake.isSuccess()) {
                    reply.succeed(new Connection(channel, calls));
                } else {
                    channel.close();
                    if (handshake.cause() instanceof SslHandshakeTimeoutException) {
                        if (slow.size() >= MAX_SLOW_ADDRESSES) {
                            slow.clear();
                        }
                        slow.add(address);
                    }
                    reply.fail(handshake.cause());
                }
            });
        });
    }

    private static SSLEngine engine(Peering peering, int port) throws TlsException, SSLException {
        String roots = String.join("\n", Objects.requireNonNullElse(peering.peerCaPems(), List.of()));
        ServerTrust trust = ServerTrust.of(CaCertificates.certificates(roots.getBytes(StandardCharsets.UTF_8)));
        SSLEngine engine = TlsEngines.verifyingWith(null, trust, TlsOptions.of(TLS_VERSIONS))
                .routedClient(TlsLibrary.JDK, peering.peerServerName(), port, ServerTls.HTTP_2);
        // Builds the client hello now, because the first one is slow and the peer's timeout starts with the connection.
        engine.beginHandshake();
        return engine;
    }

    private synchronized Loops loops() {
        if (closed) {
            throw new IllegalStateException("this server is no longer the leader");
        }
        if (loops == null) {
            loops = Loops.create(1);
        }
        return loops;
    }

    /** Closes all connections in the background. */
    synchronized void close() {
        closed = true;
        Loops started = loops;
        if (started != null) {
            Thread.ofVirtual().name("peering-close").start(started::close);
        }
    }
}
