package dev.praetor.rpc.client;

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
import javax.net.ssl.SSLParameters;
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

    void begin() {
        if (protocol != PortProtocol.INSECURE && !security.usesTls(server)) {
            sendProtocolByte();
            return;
        }
        SslHandler tls;
        try {
            tls = new SslHandler(security.newClientEngine(server));
        } catch (SSLException cause) {
            fail(cause);
            return;
        }
        tls.setHandshakeTimeoutMillis(timeout.toMillis());
        tls.handshakeFuture().addListener(done -> {
            if (!done.isSuccess()) {
                fail(done.cause());
                return;
            }
            String revoked = security.admit(channel, tls.engine().getSession());
            if (revoked != null) {
                fail(new SSLException(revoked));
                return;
            }
            sendProtocolByte();
        });
        // The TLS byte is sent in plaintext, so write it before adding the handler.
        channel.write(oneByte(protocol == PortProtocol.INSECURE ? PortProtocol.INSECURE.code() : PortProtocol.TLS));
        channel.pipeline().addLast(tls, new TlsErrorTranslator(security));
    }

    /** Starts native TLS. The gateway routes by SNI, and the server selects the protocol by ALPN. */
    void beginThroughGateway() {
        SSLEngine engine;
        try {
            engine = security.newGatewayEngine(server);
        } catch (SSLException cause) {
            fail(cause);
            return;
        }
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {protocol.alpn()});
        engine.setSSLParameters(parameters);
        SslHandler tls = new SslHandler(engine);
        tls.setHandshakeTimeoutMillis(timeout.toMillis());
        tls.handshakeFuture().addListener(done -> {
            if (!done.isSuccess()) {
                fail(done.cause());
                return;
            }
            listener.connected(channel);
            channel.flush();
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
