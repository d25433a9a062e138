package dev.praetor.gossip.codec;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.MsgpackWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a stream message: compresses it regardless of size, then encrypts and frames it (wire-gossip.md section 5).
 * Thread-safe.
 */
public final class StreamWriter {

    static final int FRAME_HEADER = 5;

    private final @Nullable Keyring keyring;
    private final boolean compression;

    /**
     * Creates a writer.
     *
     * @param keyring {@code null} to send streams unencrypted
     */
    public StreamWriter(@Nullable Keyring keyring, boolean compression) {
        this.keyring = keyring;
        this.compression = compression;
    }

    /** Returns all bytes to send in one direction of a stream. */
    public byte[] write(Message message) {
        byte[] content = compression ? compress(message) : encode(message);
        return keyring == null ? content : encryptAndFrame(keyring.primary(), content);
    }

    private static byte[] compress(Message message) {
        if (message instanceof PushPull state
                && state.nodes() instanceof NodeBlocks blocks
                && blocks.size() > NodeBlocks.BLOCK_SIZE) {
            MsgpackWriter header = new MsgpackWriter();
            writeHeader(state, header);
            List<byte[]> segments = new ArrayList<>();
            segments.add(LzwWriter.segment(header.toByteArray()));
            segments.addAll(blocks.segments());
            segments.add(LzwWriter.segment(state.userState().array()));
            return Compression.wrapSegments(segments);
        }
        return Compression.wrap(encode(message));
    }

    private static byte[] encryptAndFrame(Bytes key, byte[] content) {
        int size = content.length + Encryption.OVERHEAD;
        byte[] header = {
            MessageType.ENCRYPT, (byte) (size >>> 24), (byte) (size >>> 16), (byte) (size >>> 8), (byte) size
        };
        byte[] frame = Encryption.seal(key, content, header, FRAME_HEADER);
        System.arraycopy(header, 0, frame, 0, FRAME_HEADER);
        return frame;
    }

    static byte[] encode(Message message) {
        return switch (message) {
            case PushPull state -> encodePushPull(state);
            case UserMessage user -> {
                MsgpackWriter out = new MsgpackWriter(user.content().length() + 32);
                out.rawByte(MessageType.USER);
                UserHeaderCodec.INSTANCE.writeMsgpack(
                        new UserHeader(user.content().length()), out);
                out.verbatim(user.content().array());
                yield out.toByteArray();
            }
            default -> Messages.encode(message);
        };
    }

    private static void writeHeader(PushPull state, MsgpackWriter out) {
        out.rawByte(MessageType.PUSH_PULL);
        PushPullHeader header =
                new PushPullHeader(state.nodes().size(), state.userState().length(), state.join());
        PushPullHeaderCodec.INSTANCE.writeMsgpack(header, out);
    }

    private static byte[] encodePushPull(PushPull state) {
        MsgpackWriter out = new MsgpackWriter(
                64 + 512 * state.nodes().size() + state.userState().length());
        writeHeader(state, out);
        for (NodeState node : state.nodes()) {
            NodeStateCodec.INSTANCE.writeMsgpack(node, out);
        }
        out.verbatim(state.userState().array());
        return out.toByteArray();
    }
}
