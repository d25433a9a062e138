package dev.praetor.agent.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Closes a connection whose client may still be sending. The kernel resets a closed socket that receives more data, and
 * the client then reports the reset instead of the response. This class therefore shuts down only the output and keeps
 * the socket until the client closes its side or a timeout expires.
 *
 * <p>Call it on the connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nothing waits for the channel to close
final class Linger {
    /** The time a client has to finish sending its request and read the response. */
    static final Duration MAX_DURATION = Duration.ofSeconds(5);

    private Linger() {}

    /** Sends a raw response and closes the connection. The connection's handlers receive no more input. */
    static void afterResponse(Channel channel, byte[] response) {
        channel.pipeline().addFirst(new Discard());
        channel.writeAndFlush(Unpooled.wrappedBuffer(response)).addListener(_ -> begin(channel));
    }

    /**
     * Starts closing a connection whose response has been sent. Its handler must discard further input and close when
     * the client does.
     */
    static void begin(Channel channel) {
        if (!channel.isActive() || !(channel instanceof DuplexChannel duplex)) {
            channel.close();
            return;
        }
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null) {
            duplex.shutdownOutput();
        } else {
            tls.closeOutbound();
        }
        Future<?> deadline =
                channel.eventLoop().schedule(() -> channel.close(), MAX_DURATION.toMillis(), TimeUnit.MILLISECONDS);
        channel.closeFuture().addListener(_ -> deadline.cancel(false));
    }

    /** Discards input and closes the channel when the client does. */
    private static final class Discard extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ReferenceCountUtil.release(message);
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof ChannelInputShutdownEvent) {
                context.close();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
