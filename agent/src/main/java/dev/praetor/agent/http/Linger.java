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
 * Ends a connection whose client may still be sending. The system resets a closed socket when more bytes come for it, and the client then reports the reset
 * in place of the answer. So only the sending side is closed, and the socket stays until the client closes its side or the time is over.
 *
 * <p>Call it on the event loop of the connection.
 */
@SuppressWarnings("FutureReturnValueIgnored") // closing has no outcome worth waiting for
final class Linger {
    /** How long a client has to send the rest of its request and to read the answer. */
    static final Duration LONGEST = Duration.ofSeconds(5);

    private Linger() {}

    /** Sends an answer as it is and ends the connection. The handlers of the connection see no more bytes. */
    static void afterAnswer(Channel channel, byte[] answer) {
        channel.pipeline().addFirst(new Discard());
        channel.writeAndFlush(Unpooled.wrappedBuffer(answer)).addListener(_ -> begin(channel));
    }

    /** Ends a connection whose answer is sent. Its handler drops what still comes, and closes when the client does. */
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
                channel.eventLoop().schedule(() -> channel.close(), LONGEST.toMillis(), TimeUnit.MILLISECONDS);
        channel.closeFuture().addListener(_ -> deadline.cancel(false));
    }

    /** Drops what the client sends, and closes when the client does. */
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
