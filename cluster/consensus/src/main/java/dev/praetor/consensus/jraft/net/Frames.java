package dev.praetor.consensus.jraft.net;

import dev.praetor.consensus.jraft.rpc.RaftMessage;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import java.util.function.Consumer;

/**
 * The frame encoding: a 4-byte length, one byte that distinguishes requests from responses, one byte for the message
 * type, an 8-byte request ID, and the payload. Handshake frames have only the length prefix.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the channel, which channelInactive sees
final class Frames {

    static final int LENGTH = Integer.BYTES;

    private static final int HEADER = 2 + Long.BYTES;
    private static final int REQUEST = 1;
    private static final int RESPONSE = 2;

    private Frames() {}

    /** Writes a frame without flushing. Call on the channel's event loop. */
    static void write(Channel channel, Frame frame) {
        byte[] payload = frame.payload();
        ByteBuf out = channel.alloc().buffer(LENGTH + HEADER + payload.length);
        out.writeInt(HEADER + payload.length)
                .writeByte(frame.response() ? RESPONSE : REQUEST)
                .writeByte(frame.kind().number())
                .writeLong(frame.id())
                .writeBytes(payload);
        channel.write(out, channel.voidPromise());
    }

    /** Encodes a handshake frame. */
    static ByteBuf handshake(ByteBufAllocator allocator, Consumer<ByteBuf> content) {
        ByteBuf out = allocator.buffer(256);
        out.writeInt(0);
        content.accept(out);
        out.setInt(0, out.writerIndex() - LENGTH);
        return out;
    }

    /**
     * Decodes the bytes after the length prefix.
     *
     * @throws MalformedFrameException unless they are a request or response of a known type
     */
    static Frame read(ByteBuf in) {
        if (in.readableBytes() < HEADER) {
            throw new MalformedFrameException("invalid frame size: " + in.readableBytes() + " bytes");
        }
        int type = in.readUnsignedByte();
        if (type != REQUEST && type != RESPONSE) {
            throw new MalformedFrameException("unknown frame type " + type);
        }
        int number = in.readUnsignedByte();
        RaftMessage kind = RaftMessage.of(number);
        if (kind == null) {
            throw new MalformedFrameException("unknown message type " + number);
        }
        long id = in.readLong();
        byte[] payload = new byte[in.readableBytes()];
        in.readBytes(payload);
        return new Frame(type == RESPONSE, kind, id, payload);
    }
}
