package dev.praetor.rpc.client;

import dev.praetor.rpc.TransportSecurity;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import javax.net.ssl.SSLException;

/**
 * Rewrites TLS errors on an open connection into readable messages before the protocol above sees them. With TLS 1.3, a
 * server's rejection of the client certificate arrives only after the client has finished its handshake. Confined to
 * the channel's event loop.
 */
final class TlsErrorTranslator extends ChannelInboundHandlerAdapter {

    private final TransportSecurity security;

    TlsErrorTranslator(TransportSecurity security) {
        this.security = security;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (equals(context.pipeline().last())) {
            // The handshake has not finished, so its listener reports the failure.
            return;
        }
        Throwable reason = cause instanceof DecoderException && cause.getCause() != null ? cause.getCause() : cause;
        context.fireExceptionCaught(
                reason instanceof SSLException failure ? new SSLException(security.reason(failure), failure) : cause);
    }
}
