package dev.praetor.gossip.transport;

import dev.praetor.gossip.codec.CodecException;
import dev.praetor.gossip.swim.Transport.IncomingStream;
import dev.praetor.gossip.swim.Transport.Receiver;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles an inbound stream, which carries one message and at most one response. Its fields are confined to the
 * transport's thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nothing depends on the result of closing a stream
final class IncomingHandler extends ChannelInboundHandlerAdapter implements IncomingStream {

    /**
     * Messages up to this size, such as pings and joins, are decoded on the transport's thread like packets. Waking a
     * worker would cost more than decoding them.
     */
    private static final int MAX_INLINE_BYTES = 1400;

    private final Receiver receiver;
    private final ExecutorService workers;
    private final StreamBudget.Share share;
    private final Duration timeout;
    private final StreamCollector collector;
    private @Nullable ChannelHandlerContext context;
    private @Nullable InetSocketAddress remote;
    private @Nullable Future<?> deadline;
    private boolean messageComplete;

    IncomingHandler(Receiver receiver, ExecutorService workers, StreamBudget.Share share, Duration timeout) {
        this.receiver = receiver;
        this.workers = workers;
        this.share = share;
        this.timeout = timeout;
        this.collector = new StreamCollector(share::reserve);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
        remote = added.channel().remoteAddress() instanceof InetSocketAddress address
                ? address
                : new InetSocketAddress(0);
        resetDeadline(added);
    }

    private void resetDeadline(ChannelHandlerContext ctx) {
        if (deadline != null) {
            deadline.cancel(false);
        }
        deadline = ctx.executor().schedule(() -> ctx.close(), timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            if (!messageComplete) {
                collect(ctx, bytes);
            }
        } finally {
            bytes.release();
        }
    }

    private void collect(ChannelHandlerContext ctx, ByteBuf bytes) {
        try {
            byte[] complete = collector.add(bytes);
            if (complete != null) {
                messageComplete(ctx);
                deliver(complete);
            }
        } catch (CodecException cause) {
            messageComplete(ctx);
            dispatch(() -> receiver.malformed(this, cause));
        }
    }

    private void deliver(byte[] message) {
        if (message.length <= MAX_INLINE_BYTES) {
            receiver.stream(this, message);
        } else {
            dispatch(() -> receiver.stream(this, message));
        }
    }

    private void messageComplete(ChannelHandlerContext ctx) {
        messageComplete = true;
        ctx.channel().config().setAutoRead(false);
    }

    private void dispatch(Runnable task) {
        try {
            workers.execute(task);
        } catch (RejectedExecutionException stopped) {
            close();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent && !messageComplete) {
            onInputShutdown(ctx);
        }
    }

    /** Handles end of input. A partial message is passed on, and the decoder rejects it. */
    private void onInputShutdown(ChannelHandlerContext ctx) {
        if (collector.isEmpty()) {
            ctx.close();
            return;
        }
        messageComplete = true;
        byte[] part = collector.collectedBytes();
        dispatch(() -> receiver.stream(this, part));
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (deadline != null) {
            deadline.cancel(false);
        }
        share.release();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        ctx.close();
    }

    @Override
    public InetSocketAddress from() {
        InetSocketAddress address = remote;
        return address == null ? new InetSocketAddress(0) : address;
    }

    @Override
    public void respond(Supplier<byte[]> message, Runnable closed) {
        ChannelHandlerContext open = context;
        if (open == null) {
            closed.run();
            return;
        }
        open.channel().closeFuture().addListener(ignored -> closed.run());
        dispatch(() -> {
            byte[] bytes = message.get();
            open.executor().execute(() -> {
                resetDeadline(open);
                open.writeAndFlush(Unpooled.wrappedBuffer(bytes)).addListener(ChannelFutureListener.CLOSE);
            });
        });
    }

    @Override
    public void close() {
        ChannelHandlerContext open = context;
        if (open != null) {
            open.close();
        }
    }
}
