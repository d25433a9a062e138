package dev.praetor.agent.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import org.jspecify.annotations.Nullable;

/**
 * Sends a large body in chunks as the socket becomes writable, so that a slow client holds a few chunks instead of a
 * copy of a shared body. A buffer shared by many connections is written whole, because that costs no extra memory.
 * Confined to the connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the channel, which channelInactive sees
final class BodySender {
    private static final int CHUNK_BYTES = 64 * 1024;

    private final byte[] body;
    private final @Nullable ByteBuf shared;
    private int sent;

    /**
     * @param shared a copy of the body, which the caller must retain until the first call of {@link #send} returns
     */
    BodySender(byte[] body, @Nullable ByteBuf shared) {
        this.body = body;
        this.shared = shared;
    }

    /**
     * Writes as much as the channel accepts. Returns true once everything is written; do not call it again after that.
     */
    boolean send(Channel channel) {
        if (shared != null) {
            channel.write(shared.retainedDuplicate(), channel.voidPromise());
            return true;
        }
        while (sent < body.length && channel.isWritable()) {
            int length = Math.min(CHUNK_BYTES, body.length - sent);
            channel.write(channel.alloc().directBuffer(length).writeBytes(body, sent, length), channel.voidPromise());
            sent += length;
        }
        return sent == body.length;
    }
}
