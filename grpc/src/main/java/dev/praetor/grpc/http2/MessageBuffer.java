package dev.praetor.grpc.http2;

import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Reassembles a length-prefixed gRPC message from DATA frames. Confined to the connection's event loop. */
final class MessageBuffer {

    /** The largest buffer, in bytes, that is reused for the next message. */
    private static final int MAX_RETAINED_BYTES = 4096;

    /** The message prefix: a compression flag and a four-byte length. */
    private static final int PREFIX = 5;

    private final int maxBytes;
    private final String encoding;
    private byte[] bytes = new byte[256];
    private int size;

    /**
     * @param encoding the value of the {@code grpc-encoding} header, for the error about a compressed message
     */
    MessageBuffer(int maxBytes, String encoding) {
        this.maxBytes = maxBytes;
        this.encoding = encoding;
    }

    /** Appends received data. Returns the error if the message is rejected, or {@code null}. */
    @Nullable
    Status add(ByteBuf data) {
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

    /** Returns the number of bytes needed to complete the prefix, or the message once the prefix is complete. */
    int missing() {
        return size < PREFIX ? PREFIX - size : (int) length() + PREFIX - size;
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
        return size >= PREFIX && length() == size - PREFIX ? Arrays.copyOfRange(bytes, PREFIX, size) : null;
    }
}
