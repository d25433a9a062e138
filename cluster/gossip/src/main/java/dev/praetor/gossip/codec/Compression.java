package dev.praetor.gossip.codec;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import java.util.List;

/** The compression layer (wire-gossip.md 2.4). */
final class Compression {

    private static final long LZW = 0;

    private Compression() {}

    /** Compresses a message. The result may be longer than the input. */
    static byte[] wrap(byte[] message) {
        return encode(LzwWriter.compress(message));
    }

    /** Returns a compressed message that consists of the given {@linkplain LzwWriter#segment segments}. */
    static byte[] wrapSegments(List<byte[]> segments) {
        return encode(LzwWriter.join(segments));
    }

    private static byte[] encode(byte[] lzw) {
        Compressed compressed = new Compressed(LZW, Bytes.wrap(lzw));
        return Messages.encode(MessageType.COMPRESS, compressed, CompressedCodec.INSTANCE);
    }

    /**
     * Decompresses a message. The given range starts after the type byte.
     *
     * @param limit the maximum decompressed size in bytes
     */
    static byte[] unwrap(byte[] bytes, int from, int to, int limit) throws CodecException {
        Compressed compressed;
        if (from >= to) {
            throw new CodecException("EOF");
        }
        try {
            compressed = MsgpackReader.bounded(bytes, from, to)
                    .value(CompressedCodec.INSTANCE, CompressedCodec.INSTANCE.zero());
        } catch (MsgpackException cause) {
            throw new CodecException(String.valueOf(cause.getMessage()));
        }
        if (compressed.algo() != LZW) {
            throw new CodecException("Cannot decompress unknown algorithm " + compressed.algo());
        }
        Bytes content = compressed.buf();
        return LzwReader.decompress(content == null ? Bytes.EMPTY.array() : content.array(), limit);
    }
}
