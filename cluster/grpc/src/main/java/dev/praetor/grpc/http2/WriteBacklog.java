package dev.praetor.grpc.http2;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Charges queued outbound frames to the memory budget, and closes the connection of a client that keeps sending without
 * reading. Flow control limits only messages, so headers and acknowledgements would otherwise pile up in the socket's
 * queue. Owned by the connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // There is no need to wait for a close.
final class WriteBacklog extends ChannelInboundHandlerAdapter {

    /** Messages alone can queue this many bytes, so a shorter queue never closes the connection. */
    private static final int NORMAL_BACKLOG = 96 * 1024;

    /** A small frame takes about this many times the memory that Netty counts for it. */
    private static final int FRAME_OVERHEAD = 3;

    private final ConnectionMemory memory;
    private long charged;

    WriteBacklog(ConnectionMemory memory) {
        this.memory = memory;
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        chargeBacklog(context);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (context.channel().isWritable()) {
            chargeBacklog(context);
        }
    }

    private void chargeBacklog(ChannelHandlerContext context) {
        if (!context.channel().isActive()) {
            return;
        }
        long backlog = context.channel().bytesBeforeWritable();
        if (memory.resize(charged, backlog * FRAME_OVERHEAD, false) == null) {
            charged = backlog * FRAME_OVERHEAD;
        } else if (backlog > NORMAL_BACKLOG) {
            context.close();
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        memory.resize(charged, 0, false);
        charged = 0;
    }
}
