package dev.praetor.migration.standby;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/** Keeps a connection's input until this handler is removed, and then passes it on. Confined to the event loop. */
@SuppressWarnings("FutureReturnValueIgnored") // There is no need to wait for a close.
final class EarlyInput extends ByteToMessageDecoder {
    /** Twice the data that HTTP/2 lets a client send before it has the server's settings. */
    private static final int MAX_BYTES = 128 << 10;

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
