package dev.praetor.consensus.jraft.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/**
 * Splits inbound bytes into length-prefixed frames. The handshake frame is passed on as bytes, and later ones as
 * {@link Frame}s. Memory use grows with the bytes received, not with the declared length. Confined to the channel's
 * event loop.
 */
final class FrameReader extends ByteToMessageDecoder {

    private int frameLimit = HandshakeRequest.MAXIMUM_FRAME;
    private boolean handshakeComplete;

    /** Switches to normal frames after the handshake. */
    void handshakeComplete(int maximumFrame) {
        handshakeComplete = true;
        frameLimit = maximumFrame;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.readableBytes() < Frames.LENGTH) {
            return;
        }
        long length = in.getUnsignedInt(in.readerIndex());
        if (length > frameLimit) {
            in.skipBytes(in.readableBytes());
            throw new MalformedFrameException("invalid frame size: " + length + " bytes");
        }
        if (in.readableBytes() < Frames.LENGTH + length) {
            return;
        }
        in.skipBytes(Frames.LENGTH);
        if (handshakeComplete) {
            ByteBuf content = in.readSlice((int) length);
            out.add(Frames.read(content));
            return;
        }
        out.add(in.readRetainedSlice((int) length));
    }
}
