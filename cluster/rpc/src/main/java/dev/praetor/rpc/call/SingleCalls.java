package dev.praetor.rpc.call;

import dev.praetor.base.memory.HeapPool;
import dev.praetor.rpc.CallHandler;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.RpcObserver;
import dev.praetor.rpc.yamux.ByteQueue;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Serves the calls on a connection that is not multiplexed (first bytes 0 and 7). Reading pauses when a client
 * pipelines too much data. A client that stops reading responses, or stalls within a request, is disconnected after
 * {@link #TIMEOUT_SECONDS}. Confined to the connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the channel, which channelInactive sees
public final class SingleCalls extends ChannelInboundHandlerAdapter implements CallSink {

    static final int TIMEOUT_SECONDS = 30;

    private static final int CHUNK = 64 * 1024;

    private final Channel channel;
    private final CallSequence sequence;
    private final HeapPool outgoing;
    private final ByteQueue queue = new ByteQueue();
    private long reserved;
    private boolean reading;
    private boolean ending;
    private boolean progressed;
    private @Nullable Future<?> stallCheck;

    private SingleCalls(
            Channel channel, CallHandler handler, CallOrigin origin, RpcObserver observer, CallLimits limits) {
        this.channel = channel;
        this.outgoing = limits.outgoing();
        this.sequence = new CallSequence(handler, origin, this, channel.eventLoop(), observer, limits);
    }

    /** Starts serving a connection. Call on its event loop. */
    public static void serve(
            Channel channel, CallHandler handler, CallOrigin origin, RpcObserver observer, CallLimits limits) {
        channel.pipeline().addLast(new SingleCalls(channel, handler, origin, observer, limits));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        reading = true;
        progressed = true;
        try {
            sequence.data(bytes, bytes.readerIndex(), bytes.writerIndex());
        } finally {
            bytes.release();
        }
        channel.config().setAutoRead(sequence.bufferedBytes() < CHUNK);
        scheduleStallCheck();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        reading = false;
        channel.flush();
    }

    @Override
    public boolean write(byte[] head, byte[] body) {
        int size = head.length + body.length;
        if (!outgoing.tryReserve(size, reserved + size)) {
            return false;
        }
        reserved += size;
        queue.add(head);
        queue.add(body);
        pump();
        scheduleStallCheck();
        return true;
    }

    private void pump() {
        while (!queue.isEmpty() && channel.isWritable()) {
            int size = (int) Math.min(CHUNK, queue.size());
            ByteBuf chunk = channel.alloc().directBuffer(size);
            queue.drain(size, (bytes, from, to) -> chunk.writeBytes(bytes, from, to - from));
            channel.write(chunk);
            progressed = true;
        }
        if (queue.isEmpty()) {
            outgoing.release(reserved);
            reserved = 0;
        }
        if (!reading) {
            channel.flush();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (!channel.isWritable()) {
            return;
        }
        pump();
        if (queue.isEmpty()) {
            if (ending) {
                flushAndClose();
                return;
            }
            sequence.drained();
        }
    }

    @Override
    public boolean isDrained() {
        return queue.isEmpty();
    }

    @Override
    public void consumed(int bytes) {
        if (!channel.config().isAutoRead() && sequence.bufferedBytes() < CHUNK) {
            channel.config().setAutoRead(true);
        }
    }

    @Override
    public void end() {
        ending = true;
        if (queue.isEmpty()) {
            flushAndClose();
        }
    }

    private void flushAndClose() {
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    /** Schedules a stall check if the server is waiting for the client. */
    private void scheduleStallCheck() {
        if (stallCheck == null && isWaitingForClient()) {
            progressed = false;
            stallCheck = channel.eventLoop().schedule(this::checkStalled, TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }
    }

    private boolean isWaitingForClient() {
        return !queue.isEmpty() || !channel.isWritable() || sequence.hasPartialRequest();
    }

    private void checkStalled() {
        stallCheck = null;
        if (!isWaitingForClient()) {
            return;
        }
        if (!progressed) {
            channel.close();
            return;
        }
        scheduleStallCheck();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        cleanUp();
        context.fireChannelInactive();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        cleanUp();
    }

    private void cleanUp() {
        Future<?> pending = stallCheck;
        if (pending != null) {
            pending.cancel(false);
        }
        queue.clear();
        outgoing.release(reserved);
        reserved = 0;
        sequence.close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }
}
