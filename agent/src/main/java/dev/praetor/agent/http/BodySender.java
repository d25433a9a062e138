package dev.praetor.agent.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import org.jspecify.annotations.Nullable;

/**
 * Sends a large body piece by piece as the socket takes it, so that a slow client holds a few pieces and not a copy of a shared body. A copy that many
 * share is written whole, as that costs no memory. Owned by the event loop of the connection.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the channel, which channelInactive sees
final class BodySender {
    private static final int PIECE = 64 * 1024;

    private final byte[] body;
    private final @Nullable ByteBuf shared;
    private int sent;

    /** @param shared a copy of the body that is the caller's until the first call of {@link #send} returns */
    BodySender(byte[] body, @Nullable ByteBuf shared) {
        this.body = body;
        this.shared = shared;
    }

    /** Writes what the channel takes now; true when all is written, after which it must not be called again. */
    boolean send(Channel channel) {
        if (shared != null) {
            channel.write(shared.retainedDuplicate(), channel.voidPromise());
            return true;
        }
        while (sent < body.length && channel.isWritable()) {
            int length = Math.min(PIECE, body.length - sent);
            channel.write(channel.alloc().directBuffer(length).writeBytes(body, sent, length), channel.voidPromise());
            sent += length;
        }
        return sent == body.length;
    }
}
