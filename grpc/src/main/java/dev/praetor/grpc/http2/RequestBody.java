package dev.praetor.grpc.http2;

import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A request that is coming in: its headers, and what is there of its message. Owned by the connection's event loop. */
final class RequestBody {

    /** The largest message in bytes. Requests to this port carry names and tokens. */
    static final int LARGEST = 32 * 1024;

    /** Room in bytes that is kept from one message to the next. */
    private static final int KEPT = 4096;

    /** A byte that tells of compression, and the length in four bytes. */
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

    /** The messages of an answer, which come in the same form. */
    static RequestBody ofAnswer(int largest) {
        return new RequestBody("", Map.of(), largest);
    }

    String path() {
        return path;
    }

    Map<String, String> metadata() {
        return metadata;
    }

    /** Adds what came; answers why the request is refused, or {@code null}. */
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

    /** How many bytes are missing until the head, or the message behind it, is whole. */
    int missing() {
        return size < HEAD ? HEAD - size : (int) length() + HEAD - size;
    }

    /** Returns the size of the buffer in bytes. */
    int capacity() {
        return bytes.length;
    }

    /** Whether nothing came yet of a message. */
    boolean isEmpty() {
        return size == 0;
    }

    /** Begins the next message. */
    void clear() {
        size = 0;
        if (bytes.length > KEPT) {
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

    /** The message; {@code null} when what came is not just one. */
    byte @Nullable [] message() {
        return size >= HEAD && length() == size - HEAD ? Arrays.copyOfRange(bytes, HEAD, size) : null;
    }
}
