package dev.praetor.rpc.yamux;

import dev.praetor.base.go.SocketErrors;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Connects a session to a channel. Frames are collected in one buffer and flushed once per read or per event loop
 * iteration. Confined to the connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the channel, which ends the session
public final class YamuxHandler extends ChannelInboundHandlerAdapter implements Output {

    /** The size at which the buffer is passed to the channel, whose water marks then control writability. */
    private static final int FLUSH_THRESHOLD = 64 * 1024;

    private static final int INITIAL_SIZE = 2048;

    /**
     * The limit on output queued for an unwritable connection. Only replies to the peer's frames accumulate, so only a
     * flood reaches it.
     */
    private static final long MAX_QUEUED_BYTES = 8L << 20;

    private final boolean dialer;
    private final YamuxSettings settings;
    private final SessionListener listener;
    private @Nullable ChannelHandlerContext context;
    private @Nullable Session session;
    private @Nullable ByteBuf outbox;
    private @Nullable Future<?> nextTick;
    private boolean reading;
    private boolean flushScheduled;

    /** Creates a handler whose session starts when it is added to a pipeline. */
    public YamuxHandler(boolean dialer, YamuxSettings settings, SessionListener listener) {
        this.dialer = dialer;
        this.settings = settings;
        this.listener = listener;
    }

    /** Returns the session. Valid only after the handler has been added. */
    public Session session() {
        Session current = session;
        if (current == null) {
            throw new IllegalStateException("the session has not started");
        }
        return current;
    }

    private ChannelHandlerContext context() {
        ChannelHandlerContext current = context;
        if (current == null) {
            throw new IllegalStateException("the session has not started");
        }
        return current;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
        Session started = new Session(dialer, settings, this, new ClosingListener(), System::nanoTime);
        session = started;
        schedule(added.channel().eventLoop(), settings.keepAlive());
    }

    private void schedule(EventLoop loop, Duration delay) {
        nextTick = loop.schedule(this::tick, Math.max(1, delay.toMillis()), TimeUnit.MILLISECONDS);
    }

    private void tick() {
        Session current = session();
        Duration delay = current.tick();
        if (!current.isEnded()) {
            schedule(context().channel().eventLoop(), delay);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ignored, Object message) {
        reading = true;
        ByteBuf bytes = (ByteBuf) message;
        try {
            session().receive(bytes);
        } finally {
            bytes.release();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext current) {
        reading = false;
        flush();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext current) {
        if (current.channel().isWritable()) {
            session().writable();
        }
    }

    @Override
    public void header(int type, int flags, int stream, int length) {
        ByteBuf out = outputBuffer();
        out.writeByte(Frames.VERSION);
        out.writeByte(type);
        out.writeShort(flags);
        out.writeInt(stream);
        out.writeInt(length);
    }

    @Override
    public void payload(byte[] bytes, int from, int to) {
        outputBuffer().writeBytes(bytes, from, to - from);
    }

    private ByteBuf outputBuffer() {
        ByteBuf out = outbox;
        if (out != null && out.readableBytes() >= FLUSH_THRESHOLD) {
            context().write(out);
            out = null;
        }
        if (out == null) {
            out = context().alloc().directBuffer(INITIAL_SIZE);
            outbox = out;
            scheduleFlush();
        }
        return out;
    }

    private void scheduleFlush() {
        if (!reading && !flushScheduled) {
            flushScheduled = true;
            context().channel().eventLoop().execute(this::flush);
        }
    }

    private void flush() {
        flushScheduled = false;
        ByteBuf out = outbox;
        if (out == null) {
            return;
        }
        outbox = null;
        ChannelHandlerContext current = context();
        current.writeAndFlush(out);
        // A failed write closes the channel, which then reports Long.MAX_VALUE queued bytes.
        if (current.channel().isOpen() && current.channel().bytesBeforeWritable() > MAX_QUEUED_BYTES) {
            session().end("peer is not reading");
        }
    }

    @Override
    public boolean writable() {
        ByteBuf out = outbox;
        return context().channel().isWritable() && (out == null || out.readableBytes() < FLUSH_THRESHOLD);
    }

    @Override
    public void channelInactive(ChannelHandlerContext current) {
        session().end("EOF");
        current.fireChannelInactive();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext current) {
        session().end("EOF");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext current, Throwable cause) {
        session().end(SocketErrors.reason(cause));
    }

    /** Forwards events to the listener and closes the connection when the session ends. */
    private final class ClosingListener implements SessionListener {

        @Override
        public StreamHandler accepted(Stream stream) {
            return listener.accepted(stream);
        }

        @Override
        public void goingAway() {
            listener.goingAway();
        }

        @Override
        public void backlogSlotFreed() {
            listener.backlogSlotFreed();
        }

        @Override
        public void ended(String reason) {
            Future<?> tick = nextTick;
            if (tick != null) {
                tick.cancel(false);
            }
            ByteBuf out = outbox;
            outbox = null;
            ChannelHandlerContext current = context();
            if (out == null) {
                current.close();
            } else {
                current.writeAndFlush(out).addListener(ChannelFutureListener.CLOSE);
            }
            listener.ended(reason);
        }
    }
}
