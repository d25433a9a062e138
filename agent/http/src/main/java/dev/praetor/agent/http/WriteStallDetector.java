package dev.praetor.agent.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.util.concurrent.TimeUnit;

/**
 * Closes a connection whose client has read none of the pending bytes for 30 seconds. A slow client keeps its
 * connection however long the response takes.
 *
 * <p>Created the first time a write has to wait. It sits between TLS and the socket, so it counts the bytes on the
 * wire. Confined to the connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nothing waits for the channel to close
final class WriteStallDetector extends ChannelOutboundHandlerAdapter {
    static final long TIMEOUT_SECONDS = 30;

    /** The socket's buffers keep filling for a moment, so a single check per timeout would take up to twice as long. */
    private static final long CHECK_SECONDS = 2;

    private final Channel channel;
    /** The total bytes queued for the socket since this detector was created, sent or not. */
    private long queued;

    private boolean active;

    private WriteStallDetector(Channel channel) {
        this.channel = channel;
        this.queued = pendingBytes(channel);
    }

    /** Whether the channel has pending writes. */
    static boolean isNeeded(Channel channel) {
        return pendingBytes(channel) > 0;
    }

    /** Creates a detector and adds it to the channel's pipeline. */
    static WriteStallDetector of(Channel channel) {
        WriteStallDetector detector = new WriteStallDetector(channel);
        channel.pipeline().addFirst(detector);
        return detector;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        long before = pendingBytes(channel);
        context.write(message, promise);
        queued += pendingBytes(channel) - before;
    }

    /** Starts watching if bytes are still pending after a flush. */
    void afterFlush() {
        if (!active && pendingBytes(channel) > 0) {
            active = true;
            checkLater(sent(), 0);
        }
    }

    private void checkLater(long sentBefore, long stalledSeconds) {
        channel.eventLoop()
                .schedule(() -> check(sentBefore, stalledSeconds + CHECK_SECONDS), CHECK_SECONDS, TimeUnit.SECONDS);
    }

    private void check(long sentBefore, long stalledSeconds) {
        if (pendingBytes(channel) == 0) {
            active = false;
        } else if (sent() != sentBefore) {
            checkLater(sent(), 0);
        } else if (stalledSeconds < TIMEOUT_SECONDS) {
            checkLater(sentBefore, stalledSeconds);
        } else {
            channel.close();
        }
    }

    /** Returns a counter that grows with every byte written to the socket. */
    private long sent() {
        ChannelOutboundBuffer buffer = channel.unsafe().outboundBuffer();
        return queued - pendingBytes(channel) + (buffer == null ? 0 : buffer.currentProgress());
    }

    private static long pendingBytes(Channel channel) {
        ChannelOutboundBuffer buffer = channel.unsafe().outboundBuffer();
        return buffer == null ? 0 : buffer.totalPendingWriteBytes();
    }
}
