package dev.praetor.base.tls;

import dev.praetor.base.socket.LingeringInput;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import javax.net.ssl.SSLException;

/**
 * Keeps a connection open after a failed handshake until the client has read the alert. In TLS 1.3, a client sends its
 * request before it learns that its certificate was rejected. Confined to the connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nothing waits for the channel to close
public final class AlertLinger extends LingeringInput {

    private final DuplexChannel channel;
    private boolean closing;

    private AlertLinger(DuplexChannel channel) {
        this.channel = channel;
    }

    /** Delays the closing of a server's channel if its handshake fails with an alert. */
    public static void onFailure(Channel channel, SslHandler tls) {
        tls.handshakeFuture().addListener(done -> {
            boolean alerts =
                    done.cause() instanceof SSLException && !(done.cause() instanceof SslHandshakeTimeoutException);
            if (alerts && channel.isActive() && channel instanceof DuplexChannel duplex) {
                channel.pipeline().addFirst(new AlertLinger(duplex));
            }
        });
    }

    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        channel.closeFuture().addListener(_ -> promise.trySuccess());
        if (closing) {
            return;
        }
        closing = true;
        context.flush();
        channel.shutdownOutput();
        channel.config().setAutoRead(true);
        setDeadline(channel, context);
    }
}
