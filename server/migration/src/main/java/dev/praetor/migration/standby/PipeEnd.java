package dev.praetor.migration.standby;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/** Copies one connection's input to another, with backpressure. Both connections must share an event loop. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes its connection, which closes the other.
final class PipeEnd extends ChannelInboundHandlerAdapter {
    private final Channel target;

    /** Keeps the start of a TLS handshake until this handler is removed, and then passes it on. */
    static final class Waiting extends ByteToMessageDecoder {
        private static final int MAX_BYTES = 64 << 10;

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf input, List<Object> output) {
            if (input.readableBytes() > MAX_BYTES) {
                context.close();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }

    private PipeEnd(Channel target) {
        this.target = target;
    }

    static void connect(Channel first, Channel second) {
        first.pipeline().addLast(new PipeEnd(second));
        second.pipeline().addLast(new PipeEnd(first));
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
