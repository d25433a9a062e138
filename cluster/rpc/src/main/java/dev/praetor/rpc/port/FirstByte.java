package dev.praetor.rpc.port;

import dev.praetor.base.go.SocketErrors;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.TransportSecurity.Start;
import dev.praetor.rpc.stream.CloseNotifyInterceptor;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The initial handler of a server port connection. It reads the protocol byte, inserts TLS if the byte requests it, and
 * then replaces itself with the protocol's handlers. The handshake timeout covers all of this. Confined to the
 * connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nothing depends on the result of closing
final class FirstByte extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.rpc");

    /** The highest protocol byte. A higher value may start a TLS record. */
    private static final int MAX_PROTOCOL_BYTE = 9;

    /** The name of the handler below TLS. */
    private static final String INTERCEPTOR_NAME = "request end";

    private static final String HANDSHAKE_NAME = "handshake";

    private enum Layer {
        PLAIN(Start.ANNOUNCED),
        TLS(Start.ANNOUNCED),
        INSECURE_TLS(Start.INSECURE),
        NATIVE_TLS(Start.NATIVE);

        private final Start start;

        Layer(Start start) {
            this.start = start;
        }
    }

    private final TransportSecurity security;
    private final Dispatch dispatch;
    private final HandshakeScheduler handshakes;
    private final Rejections rejections;
    private final ConnectionSlots.Slot slot;
    private final long timeoutMillis;
    private Layer layer = Layer.PLAIN;
    private @Nullable SslHandler tls;
    private @Nullable Future<?> deadline;
    private String certifiedNode = "";
    private boolean settled;

    FirstByte(
            TransportSecurity security,
            Dispatch dispatch,
            HandshakeScheduler handshakes,
            Rejections rejections,
            ConnectionSlots.Slot slot,
            long timeoutMillis) {
        this.security = security;
        this.dispatch = dispatch;
        this.handshakes = handshakes;
        this.rejections = rejections;
        this.slot = slot;
        this.timeoutMillis = timeoutMillis;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        if (timeoutMillis > 0) {
            deadline = context.executor().schedule(() -> onTimeout(context), timeoutMillis, TimeUnit.MILLISECONDS);
        }
    }

    private void onTimeout(ChannelHandlerContext context) {
        if (context.pipeline().get(HANDSHAKE_NAME) instanceof QueuedHandshake steps && steps.isWaiting()) {
            // Hundreds per second end this way in a reconnect storm, and their clients did nothing wrong.
            reject(context, QueuedHandshake.BACKLOG_FULL);
            return;
        }
        LOG.atError()
                .addKeyValue("conn", from(context))
                .addKeyValue("error", "read tcp " + endpoints(context) + ": i/o timeout")
                .log("failed to read byte");
        end(context);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (settled || !bytes.isReadable()) {
            bytes.release();
            return;
        }
        int code = bytes.getUnsignedByte(bytes.readerIndex());
        if (layer == Layer.PLAIN && code > MAX_PROTOCOL_BYTE && security.acceptsNativeTls()) {
            startTls(context, Layer.NATIVE_TLS, bytes);
            return;
        }
        bytes.skipBytes(1);
        if (layer == Layer.PLAIN) {
            onPlaintextByte(context, code, bytes);
            return;
        }
        // With insecure and native TLS, the protocol is chosen at the end of the handshake, before any data is read.
        onTlsByte(context, code, bytes);
    }

    private void onPlaintextByte(ChannelHandlerContext context, int code, ByteBuf rest) {
        if (code == PortProtocol.TLS) {
            startTls(context, Layer.TLS, rest);
            return;
        }
        if (code == PortProtocol.INSECURE.code()) {
            startTls(context, Layer.INSECURE_TLS, rest);
            return;
        }
        if (security.isRequired()) {
            LOG.atWarn().addKeyValue("conn", from(context)).log("Non-TLS connection attempted with VerifyIncoming set");
            rest.release();
            end(context);
            return;
        }
        selectProtocol(context, code, rest);
    }

    private void onTlsByte(ChannelHandlerContext context, int code, ByteBuf rest) {
        if (code == PortProtocol.TLS || code == PortProtocol.INSECURE.code()) {
            LOG.atError()
                    .addKeyValue("conn", from(context))
                    .log("TLS connection attempting to establish inner TLS connection");
            rest.release();
            end(context);
            return;
        }
        selectProtocol(context, code, rest);
    }

    private void selectProtocol(ChannelHandlerContext context, int code, ByteBuf rest) {
        PortProtocol protocol = PortProtocol.of(code);
        if (protocol == null || !dispatch.serves(protocol)) {
            // Consul agents keep retrying protocols that Praetor does not implement, so log those at debug level.
            LOG.atLevel(protocol == null ? Level.ERROR : Level.DEBUG)
                    .addKeyValue("byte", code)
                    .addKeyValue("conn", from(context))
                    .log("unrecognized RPC byte");
            rest.release();
            end(context);
            return;
        }
        handOver(context, protocol, rest);
    }

    private void startTls(ChannelHandlerContext context, Layer kind, ByteBuf rest) {
        String rejection = slot.startTls();
        if (rejection != null) {
            rest.release();
            reject(context, rejection);
            return;
        }
        SSLEngine engine;
        try {
            engine = security.newServerEngine(kind.start);
        } catch (SSLException cause) {
            LOG.atError()
                    .addKeyValue("conn", from(context))
                    .addKeyValue("error", String.valueOf(cause.getMessage()))
                    .log("failed to read byte");
            rest.release();
            end(context);
            return;
        }
        layer = kind;
        if (kind == Layer.NATIVE_TLS) {
            engine.setHandshakeApplicationProtocolSelector((ignored, names) -> selectAlpn(names));
        }
        QueuedHandshake steps = new QueuedHandshake(handshakes, rejections, context.channel(), slot.isServer());
        SslHandler handler = new SslHandler(engine, steps);
        tls = handler;
        // This handler's deadline also covers the TLS handshake.
        handler.setHandshakeTimeoutMillis(0);
        handler.handshakeFuture().addListener(done -> onHandshakeDone(context, done.isSuccess() ? null : done.cause()));
        CloseNotifyInterceptor interceptor = new CloseNotifyInterceptor();
        context.pipeline().addBefore(context.name(), HANDSHAKE_NAME, steps);
        context.pipeline().addBefore(context.name(), INTERCEPTOR_NAME, interceptor);
        context.pipeline().addBefore(context.name(), "tls", handler);
        ChannelHandlerContext below = context.pipeline().context(INTERCEPTOR_NAME);
        if (!rest.isReadable()) {
            rest.release();
            return;
        }
        try {
            interceptor.channelRead(below, rest);
            interceptor.channelReadComplete(below);
        } catch (Exception cause) {
            // The handshake listener has already logged the reason.
            end(context);
        }
    }

    /** Returns the client's first supported ALPN name, or null, which sends the no_application_protocol alert. */
    private @Nullable String selectAlpn(List<String> names) {
        for (String name : names) {
            PortProtocol protocol = PortProtocol.ofAlpn(name);
            if (protocol != null && dispatch.serves(protocol)) {
                return name;
            }
        }
        return null;
    }

    private void onHandshakeDone(ChannelHandlerContext context, @Nullable Throwable failure) {
        SslHandler handler = tls;
        if (settled || handler == null) {
            return;
        }
        if (failure != null) {
            LOG.atError()
                    .addKeyValue("conn", from(context))
                    .addKeyValue("error", reason(failure))
                    .log(layer == Layer.NATIVE_TLS ? "TLS handshake failed" : "failed to read byte");
            end(context);
            return;
        }
        context.pipeline().remove(HANDSHAKE_NAME);
        // Unless a certificate is required, the handshake accepts any, and a client could claim to be many nodes.
        SSLEngine engine = handler.engine();
        String node = engine.getNeedClientAuth() ? security.enrolledNode(engine.getSession()) : null;
        certifiedNode = node == null ? "" : node;
        String rejection = node == null ? null : slot.moveTo(node);
        if (rejection != null) {
            reject(context, rejection);
            return;
        }
        if (layer == Layer.INSECURE_TLS) {
            handOver(context, PortProtocol.INSECURE, context.alloc().buffer(0));
            return;
        }
        if (layer == Layer.NATIVE_TLS) {
            String name = engine.getApplicationProtocol();
            PortProtocol protocol = name == null ? null : PortProtocol.ofAlpn(name);
            if (protocol == null) {
                LOG.atError()
                        .addKeyValue("conn", from(context))
                        .log("unrecognized native TLS connection: no ALPN protocol");
                end(context);
                return;
            }
            handOver(context, protocol, context.alloc().buffer(0));
        }
    }

    private String reason(Throwable failure) {
        return failure instanceof SSLException tlsFailure ? security.reason(tlsFailure) : SocketErrors.reason(failure);
    }

    private void handOver(ChannelHandlerContext context, PortProtocol protocol, ByteBuf rest) {
        settled = true;
        cancelDeadline();
        SslHandler handler = tls;
        if (handler != null && protocol != PortProtocol.SNAPSHOT) {
            context.pipeline().remove(INTERCEPTOR_NAME);
        }
        if (protocol == PortProtocol.GRPC) {
            slot.handToGrpc();
        }
        boolean accepted = dispatch.accept(
                context.channel(),
                protocol,
                handler == null ? null : handler.engine().getSession(),
                certifiedNode);
        if (!accepted) {
            rest.release();
            context.close();
            return;
        }
        if (rest.isReadable()) {
            context.fireChannelRead(rest);
            context.fireChannelReadComplete();
        } else {
            rest.release();
        }
        context.pipeline().remove(this);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        cancelDeadline();
        settled = true;
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // The handshake listener logs handshake failures, and a connection reset is not worth logging.
        end(context);
    }

    private void reject(ChannelHandlerContext context, String reason) {
        rejections.log(context.channel(), reason);
        end(context);
    }

    private void end(ChannelHandlerContext context) {
        settled = true;
        cancelDeadline();
        context.close();
    }

    private static String endpoints(ChannelHandlerContext context) {
        String local = CallOrigin.from(context.channel().localAddress());
        return local.substring("from=".length()) + "->" + from(context).substring("from=".length());
    }

    private static String from(ChannelHandlerContext context) {
        return CallOrigin.from(context.channel().remoteAddress());
    }

    private void cancelDeadline() {
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
    }
}
