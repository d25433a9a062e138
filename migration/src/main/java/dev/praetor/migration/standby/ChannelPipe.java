package dev.praetor.migration.standby;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/** Copies one connection's input to another, with backpressure. Both connections must share an event loop. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes its connection, which closes the other.
final class ChannelPipe extends ChannelInboundHandlerAdapter {
    private final Channel target;

    private ChannelPipe(Channel target) {
        this.target = target;
    }

    static void connect(Channel first, Channel second) {
        first.pipeline().addLast(new ChannelPipe(second));
        second.pipeline().addLast(new ChannelPipe(first));
        first.closeFuture().addListener(_ -> second.close());
        second.closeFuture().addListener(_ -> first.close());
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        target.writeAndFlush(message);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        target.config().setAutoRead(context.channel().isWritable());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }
}
