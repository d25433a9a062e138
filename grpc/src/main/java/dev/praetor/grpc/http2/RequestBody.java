package dev.praetor.grpc.http2;

import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request being received: its headers and the bytes of its message so far. Confined to the connection's event loop.
 */
final class RequestBody {

    /** The maximum message size in bytes. Requests on this port contain only names and tokens. */
    static final int LARGEST = 32 * 1024;

    /** The largest buffer, in bytes, that is reused for the next message. */
    private static final int MAX_RETAINED_BYTES = 4096;

    /** The message prefix: a compression flag and a four-byte length. */
    private static final int HEAD = 5;

    private final String path;
    private final Map<String, String> metadata;
    private final int largest;
    private byte[] bytes = new byte[256];
    private int size;

    RequestBody(String path, Map<String, String> metadata) {
        this(path, metadata, LARGEST);
    }

    private RequestBody(String path, Map<String, String> metadata, int largest) {
        this.path = path;
        this.metadata = metadata;
        this.largest = largest;
    }

    /** Returns a buffer for response messages, which use the same framing. */
    static RequestBody ofAnswer(int largest) {
        return new RequestBody("", Map.of(), largest);
    }

    String path() {
        return path;
    }

    Map<String, String> metadata() {
        return metadata;
    }

    /** Appends received data. Returns the error if the request is rejected, or {@code null}. */
    @Nullable
    Status add(ByteBuf data) {
        int more = data.readableBytes();
        if (size + more > HEAD + largest) {
            return tooLarge(size + more - HEAD);
        }
        if (size + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + more));
        }
        data.readBytes(bytes, size, more);
        size += more;
        if (size < HEAD) {
            return null;
        }
        if (bytes[0] != 0) {
            String encoding = metadata.getOrDefault("grpc-encoding", "");
            return new Status(
                    Code.UNIMPLEMENTED, "grpc: Decompressor is not installed for grpc-encoding \"" + encoding + "\"");
        }
        return length() > largest ? tooLarge(length()) : null;
    }

    /** Returns the number of bytes needed to complete the prefix, or the message once the prefix is complete. */
    int missing() {
        return size < HEAD ? HEAD - size : (int) length() + HEAD - size;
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
                Code.RESOURCE_EXHAUSTED, "grpc: received message larger than max (" + length + " vs. " + largest + ")");
    }

    private long length() {
        long length = 0;
        for (int place = 1; place < HEAD; place++) {
            length = length << Byte.SIZE | bytes[place] & 0xFF;
        }
        return length;
    }

    /** Returns the message, or {@code null} unless the buffer holds exactly one complete message. */
    byte @Nullable [] message() {
        return size >= HEAD && length() == size - HEAD ? Arrays.copyOfRange(bytes, HEAD, size) : null;
    }
}
