package dev.praetor.rpc.stream;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import org.jspecify.annotations.Nullable;

/**
 * Sits below TLS on an inbound connection and, during a snapshot exchange, hides a TLS 1.2 client's close_notify from
 * the engine. Java's engine would reply with its own close_notify immediately (RFC 5246 section 7.2.1), making it
 * impossible to respond to the request. The exchange is notified instead. Confined to the connection's event loop, and
 * removed if the connection uses another protocol.
 *
 * <p>Encrypted TLS 1.2 alerts are indistinguishable, and this one is never decrypted, so the end of input is not
 * authenticated. Truncation is still detected, because a request is a complete msgpack value and a snapshot has its own
 * checksums.
 */
public final class CloseNotifyInterceptor extends ChannelInboundHandlerAdapter {

    private static final int ALERT = 21;
    private static final int HEADER = 5;

    /** The length of the current record including its header, as far as it is known. */
    private int length = HEADER;

    /** The number of bytes of the current record seen so far. */
    private int consumed;

    private @Nullable Runnable listener;
    private boolean ended;

    /** Intercepts the next alert and runs the listener once instead of forwarding it. */
    void onCloseNotify(Runnable ended) {
        listener = ended;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (ended) {
            bytes.release();
            return;
        }
        while (true) {
            int records = bytesBeforeAlert(bytes);
            if (records == bytes.readableBytes()) {
                context.fireChannelRead(bytes);
                return;
            }
            // Forward the preceding records first, because they may cause the listener to be registered.
            if (records > 0) {
                context.fireChannelRead(bytes.readRetainedSlice(records));
            }
            Runnable callback = listener;
            if (callback != null) {
                ended = true;
                bytes.release();
                callback.run();
                return;
            }
            consumeHeaderByte(bytes.getByte(bytes.readerIndex()));
            context.fireChannelRead(bytes.readRetainedSlice(1));
        }
    }

    /** Returns the number of bytes before the next alert. */
    private int bytesBeforeAlert(ByteBuf bytes) {
        int at = bytes.readerIndex();
        int end = bytes.writerIndex();
        while (at < end) {
            if (consumed == 0 && bytes.getUnsignedByte(at) == ALERT) {
                break;
            }
            if (consumed < HEADER) {
                consumeHeaderByte(bytes.getByte(at));
                at++;
            } else {
                int step = Math.min(end - at, length - consumed);
                consumed += step;
                at += step;
            }
            if (consumed == length) {
                consumed = 0;
                length = HEADER;
            }
        }
        return at - bytes.readerIndex();
    }

    private void consumeHeaderByte(byte next) {
        // The last two header bytes hold the record length.
        if (consumed == HEADER - 2) {
            length += (next & 0xff) << 8;
        } else if (consumed == HEADER - 1) {
            length += next & 0xff;
        }
        consumed++;
    }
}
