package dev.praetor.base.socket;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundInvoker;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.util.ReferenceCountUtil;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Discards the input of a connection that is being closed, and closes it when the client does. The kernel resets a
 * closed socket that receives more data, and the client then reports the reset instead of the server's last message.
 * Confined to the connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nothing waits for the channel to close
public class LingeringInput extends ChannelDuplexHandler {

    /** The time a client has to finish sending and to read the last message. */
    public static final Duration MAX_DURATION = Duration.ofSeconds(5);

    /** Closes a channel after {@link #MAX_DURATION}, through the channel itself or one of its handlers' contexts. */
    public static void setDeadline(Channel channel, ChannelOutboundInvoker closer) {
        Future<?> deadline =
                channel.eventLoop().schedule(() -> closer.close(), MAX_DURATION.toMillis(), TimeUnit.MILLISECONDS);
        channel.closeFuture().addListener(_ -> deadline.cancel(false));
    }

    @Override
    public final void channelRead(ChannelHandlerContext context, Object message) {
        ReferenceCountUtil.release(message);
    }

    @Override
    public final void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            context.close();
        }
    }

    @Override
    public final void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }
}
