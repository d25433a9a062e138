package dev.praetor.agent.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import org.jspecify.annotations.Nullable;

/**
 * The sending side of an HTTP/2 stream. Bodies are not copied: Netty slices them as the client's windows and the socket
 * allow. Confined to the connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the stream
final class Http2Sender implements BodyStream.Sink {
    /** A streamed body pauses when this many bytes wait for the client. */
    private static final int MAX_UNSENT_BYTES = 64 * 1024;

    /** The memory of a queued write besides its data. Without it, tiny chunks would queue without bound. */
    private static final int WRITE_OVERHEAD = 256;

    private final Http2ServerConnection connection;
    private final Http2Stream stream;
    private final Runnable onSent;
    private @Nullable BodyStream body;
    private @Nullable Exchange streaming;
    private long unsent;
    /** The number of checks for stalls that found data waiting, since the client last asked for more. */
    private int blockedChecks;

    /**
     * @param onSent called once the socket has accepted the whole response
     */
    Http2Sender(Http2ServerConnection connection, Http2Stream stream, Runnable onSent) {
        this.connection = connection;
        this.stream = stream;
        this.onSent = onSent;
    }

    /** Whether frames may still be written. Netty treats a frame for a closed stream as a connection error. */
    boolean isOpen() {
        return stream.state() != Http2Stream.State.CLOSED && !stream.isResetSent();
    }

    void sendContinue() {
        connection.writeHeaders(stream, Http2Heads.status(100), false);
    }

    void send(Http2Headers fields, byte[] bytes) {
        ChannelFuture head = connection.writeHeaders(stream, fields, bytes.length == 0);
        if (bytes.length == 0) {
            whenSent(head);
        } else if (isOpen()) {
            whenSent(write(Unpooled.wrappedBuffer(bytes), true));
        }
    }

    void stream(Http2Headers fields, Exchange exchange, Streaming source) {
        BodyStream started = new BodyStream(connection.channel().eventLoop(), this, this::proceed);
        body = started;
        streaming = exchange;
        connection.writeHeaders(stream, fields, false);
        started.begin(source);
    }

    /** Ends a streamed body that will not be sent, so that its source releases what it holds. */
    void discard(Exchange exchange, Streaming source) {
        BodyStream discarded = new BodyStream(connection.channel().eventLoop(), this, () -> {});
        discarded.stop();
        discarded.begin(source);
        exchange.ended();
    }

    private void proceed() {
        if (body == null || !isOpen()) {
            return;
        }
        if (body.isBroken()) {
            connection.reset(stream, Http2Error.INTERNAL_ERROR);
            stop();
        } else if (body.send()) {
            stop();
        }
    }

    /** Stops the source of a streamed body. Idempotent. */
    void stop() {
        BodyStream ending = body;
        Exchange exchange = streaming;
        body = null;
        streaming = null;
        if (ending != null && exchange != null) {
            ending.stop();
            exchange.ended();
        }
    }

    @Override
    public boolean isWritable() {
        return unsent < MAX_UNSENT_BYTES && isOpen();
    }

    @Override
    public void write(byte[] chunk, int from, int length) {
        write(Unpooled.wrappedBuffer(chunk, from, length), false);
    }

    @Override
    public void end() {
        whenSent(write(Unpooled.EMPTY_BUFFER, true));
    }

    private ChannelFuture write(ByteBuf data, boolean last) {
        long size = (long) data.readableBytes() + WRITE_OVERHEAD;
        unsent += size;
        return connection.writeData(stream, data, last).addListener(_ -> written(size));
    }

    private void written(long size) {
        boolean wasFull = unsent >= MAX_UNSENT_BYTES;
        unsent -= size;
        blockedChecks = 0;
        if (wasFull && body != null && isWritable()) {
            // This runs inside Netty's flow controller, which must finish first.
            connection.channel().eventLoop().execute(this::proceed);
        }
    }

    private void whenSent(ChannelFuture last) {
        last.addListener(done -> {
            if (done.isSuccess()) {
                onSent.run();
            }
        });
    }

    void windowUpdated() {
        blockedChecks = 0;
    }

    /**
     * Returns for how many whole intervals between calls flow control has held data back. A full socket is not a stall
     * of this stream; {@link WriteStallDetector} watches that.
     */
    int checkStall(boolean connectionWindowStalled) {
        boolean blocked = unsent > 0 && (connectionWindowStalled || connection.isWindowClosed(stream));
        blockedChecks = blocked ? blockedChecks + 1 : 0;
        return Math.max(0, blockedChecks - 1);
    }
}
