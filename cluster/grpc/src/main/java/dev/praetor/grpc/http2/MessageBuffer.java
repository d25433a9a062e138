package dev.praetor.grpc.http2;

import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Reassembles a length-prefixed gRPC message from DATA frames. Confined to the connection's event loop. */
final class MessageBuffer {

    /** The largest buffer, in bytes, that is reused for the next message. */
    private static final int MAX_RETAINED_BYTES = 4096;

    /** The message prefix: a compression flag and a four-byte length. */
    private static final int PREFIX = 5;

    /** The size of the longest length, in bytes, that a discarded field may have. */
    private static final int MAX_LENGTH_BYTES = 4;

    private final int maxBytes;
    private final String encoding;
    private byte[] bytes = new byte[256];
    private int size;

    /** The first byte of the field to discard, or zero. */
    private int skippedTag;

    /** The number of bytes of that field that have yet to arrive. */
    private int toSkip;

    /**
     * @param encoding the value of the {@code grpc-encoding} header, for the error about a compressed message
     */
    MessageBuffer(int maxBytes, String encoding) {
        this.maxBytes = maxBytes;
        this.encoding = encoding;
    }

    /** Discards a length-delimited field, numbered 1 to 15, from the start of later messages where that is possible. */
    void skipLeadingField(int field) {
        if (field < 1 || field > 15) {
            throw new IllegalArgumentException("field " + field + " does not have a one-byte tag");
        }
        skippedTag = field << 3 | 2;
    }

    /** Appends received data. Returns the error if the message is rejected, or {@code null}. */
    @Nullable
    Status add(ByteBuf data) {
        if (skippedTag != 0 && size == PREFIX) {
            skip(data);
        }
        int incoming = data.readableBytes();
        if (size + incoming > PREFIX + maxBytes) {
            return tooLarge(size + incoming - PREFIX);
        }
        if (size + incoming > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + incoming));
        }
        data.readBytes(bytes, size, incoming);
        size += incoming;
        if (size < PREFIX) {
            return null;
        }
        if (bytes[0] != 0) {
            return new Status(
                    Code.UNIMPLEMENTED, "grpc: Decompressor is not installed for grpc-encoding \"" + encoding + "\"");
        }
        return length() > maxBytes ? tooLarge(length()) : null;
    }

    private void skip(ByteBuf data) {
        if (toSkip == 0) {
            toSkip = skippedFieldSize(data);
            ByteBuffer.wrap(bytes).putInt(1, (int) length() - toSkip);
        }
        int skipped = Math.min(toSkip, data.readableBytes());
        data.skipBytes(skipped);
        toSkip -= skipped;
    }

    /** Returns zero unless the data starts with the field's tag and whole length, and the field fits the message. */
    private int skippedFieldSize(ByteBuf data) {
        int start = data.readerIndex();
        if (!data.isReadable() || data.getByte(start) != skippedTag) {
            return 0;
        }
        int valueBytes = 0;
        for (int offset = 1; offset <= MAX_LENGTH_BYTES && offset < data.readableBytes(); offset++) {
            byte next = data.getByte(start + offset);
            valueBytes |= (next & 0x7F) << 7 * (offset - 1);
            if (next >= 0) {
                int total = 1 + offset + valueBytes;
                return total <= length() ? total : 0;
            }
        }
        return 0;
    }

    /** Returns the number of bytes needed to complete the prefix, or the message once the prefix is complete. */
    int missing() {
        return size < PREFIX ? PREFIX - size : toSkip + (int) length() + PREFIX - size;
    }

    /** Returns the size of the buffer in bytes. */
    int capacity() {
        return bytes.length;
    }

    /** Returns whether no bytes of the current message have arrived. */
    boolean isEmpty() {
        return size == 0;
    }

    /** Prepares for the next message. */
    void clear() {
        size = 0;
        if (bytes.length > MAX_RETAINED_BYTES) {
            bytes = new byte[256];
        }
    }

    private Status tooLarge(long length) {
        return new Status(
                Code.RESOURCE_EXHAUSTED,
                "grpc: received message larger than max (" + length + " vs. " + maxBytes + ")");
    }

    private long length() {
        long length = 0;
        for (int position = 1; position < PREFIX; position++) {
            length = length << Byte.SIZE | bytes[position] & 0xFF;
        }
        return length;
    }

    /** Returns the message, or {@code null} unless the buffer holds exactly one complete message. */
    byte @Nullable [] message() {
        return size >= PREFIX && toSkip == 0 && length() == size - PREFIX
                ? Arrays.copyOfRange(bytes, PREFIX, size)
                : null;
    }
}
