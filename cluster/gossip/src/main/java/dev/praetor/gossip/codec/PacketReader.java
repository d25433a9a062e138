package dev.praetor.gossip.codec;

import dev.praetor.base.go.GoQuote;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Unwraps a packet and decodes its messages (wire-gossip.md sections 2 and 3). A malformed part is reported to the sink
 * with memberlist's message and does not affect the other parts. Thread-safe.
 */
public final class PacketReader {

    /** The maximum total decompressed size of one packet, which is the size of the largest datagram. */
    static final int MAX_EXPANDED = 1 << 16;

    /** The maximum nesting depth of layers and compound messages. */
    static final int MAX_NESTED = 16;

    private static final byte[] NO_AAD = {};
    private static final int CRC_HEADER = 5;

    private final @Nullable Keyring keyring;
    private final boolean verifyIncoming;

    /**
     * Creates a reader.
     *
     * @param keyring {@code null} if encryption is disabled
     * @param verifyIncoming whether to reject unencrypted packets when there is a keyring
     */
    public PacketReader(@Nullable Keyring keyring, boolean verifyIncoming) {
        this.keyring = keyring;
        this.verifyIncoming = verifyIncoming;
    }

    /** Receives the contents of a packet in order. */
    public interface Sink {

        void message(Message message);

        /** Reports rejected input, with memberlist's error message. */
        void rejected(String message);

        /** Reports suspicious input, with memberlist's warning. */
        void warning(String message);
    }

    /**
     * Reads a packet.
     *
     * @param from the sender as it appears in log messages, such as {@code from=127.0.0.1:8301}
     */
    public void read(byte[] packet, String from, Sink sink) {
        if (packet.length < 1) {
            // memberlist reports the size of its buffer here, not the size of the packet.
            sink.rejected("UDP packet too short (65536 bytes) " + from);
            return;
        }
        if ((packet[0] & 0xff) == MessageType.LABEL) {
            sink.rejected(labelError(packet) + " " + from);
            return;
        }
        byte[] plain = packet;
        if (keyring != null) {
            try {
                plain = Encryption.open(keyring.keys(), packet, 0, NO_AAD);
            } catch (CodecException cause) {
                if (verifyIncoming) {
                    sink.rejected("Decrypt packet failed: " + cause.getMessage() + " " + from);
                    return;
                }
            }
        }
        int start = 0;
        if (plain.length >= CRC_HEADER && plain[0] == MessageType.CRC) {
            long computed = PacketWriter.checksum(plain, CRC_HEADER, plain.length);
            long received = Integer.toUnsignedLong(readBigEndian(plain, 1, 4));
            if (computed != received) {
                sink.warning("Got invalid checksum for UDP packet: " + Long.toHexString(computed) + ", "
                        + Long.toHexString(received));
                return;
            }
            start = CRC_HEADER;
        }
        new Walk(from, sink).readMessage(plain, start, plain.length, 0);
    }

    private static String labelError(byte[] packet) {
        int size = packet.length < 2 ? -1 : packet[1] & 0xff;
        if (size == 0) {
            return "label header cannot be empty when present";
        }
        if (size < 0 || packet.length < 2 + size) {
            return "cannot decode label; packet has been truncated";
        }
        return "discarding packet with unacceptable label " + GoQuote.quote(Arrays.copyOfRange(packet, 2, 2 + size))
                + ":";
    }

    private static int readBigEndian(byte[] bytes, int at, int size) {
        int value = 0;
        for (int index = at; index < at + size; index++) {
            value = value << 8 | bytes[index] & 0xff;
        }
        return value;
    }

    /** The state of one traversal of a packet's layers. */
    private static final class Walk {

        private final String from;
        private final Sink sink;
        private int decompressionBudget = MAX_EXPANDED;

        Walk(String from, Sink sink) {
            this.from = from;
            this.sink = sink;
        }

        void readMessage(byte[] bytes, int start, int end, int depth) {
            if (start >= end) {
                sink.rejected("missing message type byte " + from);
                return;
            }
            if (depth > MAX_NESTED) {
                sink.rejected("messages nested deeper than " + MAX_NESTED + " " + from);
                return;
            }
            int type = bytes[start] & 0xff;
            if (type == MessageType.COMPOUND) {
                readCompound(bytes, start + 1, end, depth);
                return;
            }
            if (type == MessageType.COMPRESS) {
                readCompressed(bytes, start + 1, end, depth);
                return;
            }
            try {
                Message message = Messages.decode(type, bytes, start + 1, end);
                if (message == null) {
                    sink.rejected("msg type (" + type + ") not supported " + from);
                    return;
                }
                sink.message(message);
            } catch (CodecException cause) {
                sink.rejected(cause.getMessage() + " " + from);
            }
        }

        private void readCompressed(byte[] bytes, int start, int end, int depth) {
            byte[] content;
            try {
                content = Compression.unwrap(bytes, start, end, decompressionBudget);
            } catch (CodecException cause) {
                sink.rejected("Failed to decompress payload: " + cause.getMessage() + " " + from);
                return;
            }
            decompressionBudget -= content.length;
            readMessage(content, 0, content.length, depth + 1);
        }

        private void readCompound(byte[] bytes, int start, int end, int depth) {
            if (start >= end) {
                sink.rejected("Failed to decode compound request: missing compound length byte " + from);
                return;
            }
            int count = bytes[start] & 0xff;
            int lengths = start + 1;
            int at = lengths + 2 * count;
            if (at > end) {
                sink.rejected("Failed to decode compound request: truncated len slice " + from);
                return;
            }
            for (int part = 0; part < count; part++) {
                int size = readBigEndian(bytes, lengths + 2 * part, 2);
                if (size > end - at) {
                    sink.warning("Compound request had " + (count - part) + " truncated messages " + from);
                    return;
                }
                readMessage(bytes, at, at + size, depth + 1);
                at += size;
            }
        }
    }
}
