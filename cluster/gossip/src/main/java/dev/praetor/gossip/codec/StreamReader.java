package dev.praetor.gossip.codec;

import dev.praetor.base.memory.Headroom;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.memory.MemoryLimitException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Decodes a stream message once {@link StreamExtent} has found its end (wire-gossip.md section 5). Thread-safe. */
public final class StreamReader {

    /** The maximum message size, before and after decryption and decompression. Each of those copies it. */
    public static final int MAX_BYTES = (int) HeapShare.GOSSIP_MESSAGE.bytes();

    private static final String EOF = "EOF";

    private final @Nullable Keyring keyring;
    private final boolean verifyIncoming;

    /**
     * Creates a reader.
     *
     * @param keyring {@code null} if encryption is disabled
     * @param verifyIncoming whether to reject unencrypted streams when there is a keyring
     */
    public StreamReader(@Nullable Keyring keyring, boolean verifyIncoming) {
        this.keyring = keyring;
        this.verifyIncoming = verifyIncoming;
    }

    /**
     * Decodes the message of a stream.
     *
     * @param stream the whole stream; a truncated stream is rejected as memberlist rejects it
     * @throws CodecException with memberlist's message
     */
    public Message read(byte[] stream) throws CodecException {
        if (stream.length > 0 && (stream[0] & 0xff) == MessageType.LABEL) {
            throw StreamExtent.labelError("cannot decode label; stream has been truncated");
        }
        try {
            Headroom.PROCESS.require(stream.length, "the gossip message");
            byte[] content = decompress(decrypt(stream));
            if (content.length == 0) {
                throw new CodecException(EOF);
            }
            return new StreamBody(content).read();
        } catch (MemoryLimitException full) {
            throw new CodecException(String.valueOf(full.getMessage()));
        }
    }

    private byte[] decrypt(byte[] stream) throws CodecException {
        boolean encrypted = stream.length > 0 && stream[0] == MessageType.ENCRYPT;
        if (!encrypted) {
            if (keyring != null && verifyIncoming) {
                throw new CodecException("Encryption is configured but remote state is not encrypted");
            }
            return stream;
        }
        if (keyring == null) {
            throw new CodecException("Remote state is encrypted and encryption is not configured");
        }
        if (stream.length < StreamWriter.FRAME_HEADER) {
            throw new CodecException("unexpected EOF");
        }
        byte[] header = Arrays.copyOf(stream, StreamWriter.FRAME_HEADER);
        return Encryption.open(keyring.keys(), stream, StreamWriter.FRAME_HEADER, header);
    }

    private static byte[] decompress(byte[] content) throws CodecException {
        if (content.length == 0 || content[0] != MessageType.COMPRESS) {
            return content;
        }
        if (content.length == 1) {
            throw new CodecException(EOF, "");
        }
        return Compression.unwrap(content, 1, content.length, MAX_BYTES);
    }
}
