package dev.praetor.agent.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Paces an HTTP/2 connection's input, between TLS and Netty's codec. Confined to the connection's event loop.
 *
 * <p>Header compression lets one read hold thousands of requests, so the gate passes them on one at a time and yields
 * to other connections in between. It also stops reading from a client that does not read its responses, because flow
 * control covers only their bodies.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nothing waits for a resumption or for the channel to close
final class Http2Gate extends ChannelDuplexHandler {
    private static final Logger LOG = LoggerFactory.getLogger("agent.http");

    /** The work of one turn, in bytes of decoded request heads. */
    private static final long COST_PER_TURN = 256 * 1024;

    /** The cost of a request besides its head. */
    private static final long REQUEST_COST = 4 * 1024;

    /** Reading pauses when more bytes than this wait for the socket. Bodies queue about a quarter of it. */
    private static final long MAX_BACKLOG = 256 * 1024;

    private final Channel channel;
    private final ReceivedBytes input;
    private final Listener listener;
    private final HeaderBlockScanner blocks = new HeaderBlockScanner();
    private long cost;
    private boolean paused;
    private boolean resumeScheduled;

    /** Created the first time a write has to wait for the client. */
    private @Nullable WriteStallDetector stallDetector;

    /** Events that the server sends through a connection's pipeline. */
    enum Event {
        /** The agent is stopping. */
        SHUTDOWN,
        /** Blocking queries must respond now. */
        DRAIN,
        /** The connection must close unless a handler has yet to respond. */
        CLOSE_IF_IDLE
    }

    /** The connection behind the gate. */
    interface Listener {
        void inputProcessed(HeaderBlockScanner blocks);

        void shutDown();

        void endWaits();

        boolean isBusy();
    }

    Http2Gate(Channel channel, Listener listener) {
        this.channel = channel;
        this.input = new ReceivedBytes(channel.alloc());
        this.listener = listener;
    }

    /** Counts a decoded request head against this turn. */
    void charge(long bytes) {
        cost += bytes;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        input.add((ByteBuf) message);
        if (!paused) {
            process(context);
        }
    }

    private void process(ChannelHandlerContext context) {
        ByteBuf bytes = input.unread();
        while (bytes != null && cost < COST_PER_TURN && !isBacklogged()) {
            cost += REQUEST_COST;
            context.fireChannelRead(bytes.readRetainedSlice(blocks.scan(bytes)));
            bytes = input.unread();
        }
        input.compact();
        paused = bytes != null;
        if (paused && !isBacklogged()) {
            resumeLater(context);
        }
        channel.config().setAutoRead(!paused);
        listener.inputProcessed(blocks);
    }

    private boolean isBacklogged() {
        return channel.bytesBeforeWritable() > MAX_BACKLOG;
    }

    private void resumeLater(ChannelHandlerContext context) {
        if (!resumeScheduled) {
            resumeScheduled = true;
            // Use schedule, because tasks passed to execute run before the loop polls its sockets again.
            channel.eventLoop().schedule(() -> resume(context), 0, TimeUnit.NANOSECONDS);
        }
    }

    private void resume(ChannelHandlerContext context) {
        resumeScheduled = false;
        if (channel.isActive()) {
            cost = 0;
            process(context);
            context.fireChannelReadComplete();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        cost = 0;
        context.fireChannelReadComplete();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (paused && channel.isWritable()) {
            resumeLater(context);
        }
        context.fireChannelWritabilityChanged();
    }

    /** The codec asks for more input whenever automatic reading is off. */
    @Override
    public void read(ChannelHandlerContext context) {
        if (!paused) {
            context.read();
        }
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        context.flush();
        if (stallDetector == null && WriteStallDetector.isNeeded(channel)) {
            stallDetector = WriteStallDetector.of(channel);
        }
        if (stallDetector != null) {
            stallDetector.afterFlush();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event == Event.SHUTDOWN) {
            listener.shutDown();
        } else if (event == Event.DRAIN) {
            listener.endWaits();
        } else if (event == Event.CLOSE_IF_IDLE) {
            listener.shutDown();
            if (!listener.isBusy()) {
                context.close();
            }
        } else if (event instanceof ChannelInputShutdownEvent || event instanceof SslCloseCompletionEvent) {
            // Without its window updates, the client could not receive responses anyway.
            context.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("connection failed: from={}", channel.remoteAddress(), cause);
        context.close();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        input.release();
    }
}
