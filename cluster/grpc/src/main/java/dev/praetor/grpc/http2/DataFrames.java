package dev.praetor.grpc.http2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes a connection's DATA frames, coalescing consecutive small frames into one buffer, so that a change sent on
 * hundreds of streams is a single write. Netty's encoder uses two buffers and four promises per frame. Confined to the
 * connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the connection.
final class DataFrames extends ChannelOutboundHandlerAdapter {

    /** The maximum size of a coalesced buffer, in bytes. */
    private static final int MAX_BUFFER_BYTES = 32 * 1024;

    /** Larger payloads are not copied. */
    private static final int MAX_COPIED_BYTES = 4 * 1024;

    /** The size of a frame header: length, type, flags and stream ID (RFC 9113, section 4.1). */
    private static final int HEADER = 9;

    private static final int TYPE_AND_FLAGS = 0;

    private @Nullable ChannelHandlerContext context;
    private @Nullable ByteBuf coalesced;
    private List<ChannelFutureListener> listeners = new ArrayList<>();

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    /**
     * Writes a frame without END_STREAM.
     *
     * @param length at most the client's maximum frame size
     * @param listener notified when the write succeeds or fails; may be {@code null}
     */
    void write(int stream, byte[] data, int start, int length, @Nullable ChannelFutureListener listener) {
        ChannelHandlerContext out = context;
        if (out == null) {
            throw new IllegalStateException("not in a pipeline");
        }
        int copied = length > MAX_COPIED_BYTES ? 0 : length;
        ByteBuf buffer = coalesced;
        if (buffer != null && buffer.maxWritableBytes() < HEADER + copied) {
            writeCoalesced(out);
            buffer = null;
        }
        if (buffer == null) {
            buffer = out.alloc().directBuffer(HEADER + copied, MAX_BUFFER_BYTES);
            coalesced = buffer;
        }
        buffer.writeMedium(length).writeShort(TYPE_AND_FLAGS).writeInt(stream);
        if (copied == length) {
            buffer.writeBytes(data, start, length);
            if (listener != null) {
                listeners.add(listener);
            }
            return;
        }
        writeCoalesced(out);
        ChannelFuture written = out.write(Unpooled.wrappedBuffer(data, start, length));
        if (listener != null) {
            written.addListener(listener);
        }
    }

    private void writeCoalesced(ChannelHandlerContext out) {
        ByteBuf full = coalesced;
        if (full == null) {
            return;
        }
        coalesced = null;
        ChannelFuture written = out.write(full);
        if (!listeners.isEmpty()) {
            List<ChannelFutureListener> pending = listeners;
            listeners = new ArrayList<>();
            written.addListener((ChannelFuture done) -> {
                for (ChannelFutureListener listener : pending) {
                    listener.operationComplete(done);
                }
            });
        }
    }

    @Override
    public void write(ChannelHandlerContext out, Object message, ChannelPromise promise) {
        writeCoalesced(out);
        out.write(message, promise);
    }

    @Override
    public void flush(ChannelHandlerContext out) {
        writeCoalesced(out);
        out.flush();
    }

    @Override
    public void close(ChannelHandlerContext out, ChannelPromise promise) {
        writeCoalesced(out);
        out.close(promise);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext out) {
        writeCoalesced(out);
    }
}
