package dev.praetor.rpc.client;

import dev.praetor.base.tls.TlsLibrary;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.TransportSecurity;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetAddress;
import java.time.Duration;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Performs the TLS handshake and writes the protocol byte on a new connection. Confined to the channel's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the channel, which its handlers see
final class ConnectionSetup {

    private final Channel channel;
    private final ServerAddress server;
    private final PortProtocol protocol;
    private final TransportSecurity security;
    private final @Nullable InetAddress source;
    private final Duration timeout;
    private final DialListener listener;

    ConnectionSetup(
            Channel channel,
            ServerAddress server,
            PortProtocol protocol,
            TransportSecurity security,
            @Nullable InetAddress source,
            Duration timeout,
            DialListener listener) {
        this.channel = channel;
        this.server = server;
        this.protocol = protocol;
        this.security = security;
        this.source = source;
        this.timeout = timeout;
        this.listener = listener;
    }

    /**
     * Starts TLS if it is configured, and selects the protocol.
     *
     * @param redialWithJdk called instead of the listener if the handshake {@linkplain TlsLibrary#needsJdk needs the JDK}
     */
    void begin(TlsLibrary library, Runnable redialWithJdk) {
        if (protocol != PortProtocol.INSECURE && !security.usesTls(server)) {
            sendProtocolByte();
            return;
        }
        SSLEngine engine;
        try {
            engine = security.newClientEngine(server, library);
        } catch (SSLException cause) {
            fail(cause);
            return;
        }
        // The TLS byte is sent in plaintext, so write it before adding the handler.
        channel.write(oneByte(protocol == PortProtocol.INSECURE ? PortProtocol.INSECURE.code() : PortProtocol.TLS));
        handshake(engine, library, redialWithJdk, () -> {
            String revoked = security.admit(channel, engine.getSession());
            if (revoked != null) {
                fail(new SSLException(revoked));
                return;
            }
            sendProtocolByte();
        });
    }

    /** Like {@link #begin}, with native TLS. The gateway routes by SNI, and the server selects the protocol by ALPN. */
    void beginThroughGateway(TlsLibrary library, Runnable redialWithJdk) {
        try {
            handshake(security.newGatewayEngine(server, protocol.alpn(), library), library, redialWithJdk, () -> {
                listener.connected(channel);
                channel.flush();
            });
        } catch (SSLException cause) {
            fail(cause);
        }
    }

    private void handshake(SSLEngine engine, TlsLibrary requested, Runnable redialWithJdk, Runnable established) {
        SslHandler tls = new SslHandler(engine);
        tls.setHandshakeTimeoutMillis(timeout.toMillis());
        tls.handshakeFuture().addListener(done -> {
            if (done.isSuccess()) {
                established.run();
            } else if (requested != TlsLibrary.JDK
                    && TlsLibrary.needsJdk(engine, done.cause())
                    && !channel.eventLoop().isShuttingDown()) {
                channel.close();
                redialWithJdk.run();
            } else {
                fail(done.cause());
            }
        });
        channel.pipeline().addLast(tls, new TlsErrorTranslator(security));
    }

    private void sendProtocolByte() {
        if (protocol != PortProtocol.INSECURE) {
            channel.write(oneByte(protocol.code()));
        }
        listener.connected(channel);
        channel.flush();
    }

    private void fail(Throwable cause) {
        channel.close();
        listener.failed(
                cause instanceof SSLException failure
                        ? DialErrors.ofTls(security.reason(failure), failure)
                        : DialErrors.of(source, server.address(), cause));
    }

    private static ByteBuf oneByte(int value) {
        return Unpooled.wrappedBuffer(new byte[] {(byte) value});
    }
}
