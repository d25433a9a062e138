package dev.praetor.rpc.call;

import dev.praetor.base.memory.Headroom;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.MemoryLimitException;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Assembles messages, each a header value followed by a body value, from fragmented input. A message that arrives whole
 * is copied once. For a fragmented message, the buffer grows only with the bytes received. Not thread-safe.
 */
public final class MessageReader {

    private static final byte[] EMPTY = {};
    private static final int INITIAL_SIZE = 1024;

    private final int limit;
    private final HeapPool budget;
    private final ValueScanner scanner = new ValueScanner();
    private byte[] buffer = EMPTY;
    private int size;
    private int headerSize = -1;
    private byte[] header = EMPTY;
    private byte[] body = EMPTY;
    private boolean complete;

    /**
     * Creates a reader.
     *
     * @param limit the maximum message size in bytes
     * @param budget charged for buffered bytes
     */
    public MessageReader(int limit, HeapPool budget) {
        this.limit = limit;
        this.budget = budget;
    }

    /**
     * Consumes bytes until a message is complete. Take the message before calling this again.
     *
     * @return the index of the first unused byte
     * @throws UndecodableException if the message is malformed or too large
     */
    public int read(ByteBuf bytes, int from, int to) throws UndecodableException {
        int at = from;
        if (headerSize < 0) {
            int end = scanner.scan(bytes, from, to);
            if (end < 0) {
                return bufferFragment(bytes, from, to);
            }
            headerSize = size + end - from;
            at = end;
        }
        int end = scanner.scan(bytes, at, to);
        if (end < 0) {
            return bufferFragment(bytes, from, to);
        }
        finish(bytes, from, end);
        return end;
    }

    private int bufferFragment(ByteBuf bytes, int from, int to) throws UndecodableException {
        if (size + (to - from) + scanner.minRemainingBytes() > limit) {
            if (headerSize > size) {
                // The caller can only be told about the limit if its header is known.
                append(bytes, from, from + headerSize - size);
            }
            throw UndecodableException.overLimit("message exceeds the limit of " + limit + " bytes");
        }
        append(bytes, from, to);
        return to;
    }

    private void append(ByteBuf bytes, int from, int to) throws UndecodableException {
        int more = to - from;
        if (size + more > buffer.length) {
            int grown = Math.max(Math.max(INITIAL_SIZE, size + more), (int) Math.min(limit, buffer.length * 2L));
            requireHeadroom(grown);
            if (!budget.tryReserve(grown - buffer.length, grown)) {
                throw UndecodableException.exhausted(exhausted(budget));
            }
            buffer = Arrays.copyOf(buffer, grown);
        }
        bytes.getBytes(from, buffer, size, more);
        size += more;
    }

    private void finish(ByteBuf bytes, int from, int end) throws UndecodableException {
        if (size + (end - from) > limit) {
            throw UndecodableException.overLimit("message exceeds the limit of " + limit + " bytes");
        }
        if (size == 0) {
            header = new byte[headerSize];
            body = new byte[end - from - headerSize];
            bytes.getBytes(from, header);
            bytes.getBytes(from + headerSize, body);
        } else {
            append(bytes, from, end);
            requireHeadroom(size);
            header = Arrays.copyOf(buffer, headerSize);
            body = Arrays.copyOfRange(buffer, headerSize, size);
            release();
        }
        headerSize = -1;
        complete = true;
    }

    static String exhausted(HeapPool budget) {
        return "incomplete messages exceed their memory limit of " + budget.describeLimit();
    }

    private static void requireHeadroom(int bytes) throws UndecodableException {
        try {
            Headroom.PROCESS.require(bytes, "the RPC message");
        } catch (MemoryLimitException full) {
            throw UndecodableException.heapFull(full);
        }
    }

    /** The header of the incomplete message; {@code null} if it has not been buffered. */
    byte @Nullable [] bufferedHeader() {
        return headerSize > 0 && headerSize <= size ? Arrays.copyOf(buffer, headerSize) : null;
    }

    /** Returns whether a complete message is available. */
    public boolean isComplete() {
        return complete;
    }

    /** Returns whether a message is partially received. */
    public boolean hasPartialMessage() {
        return size > 0;
    }

    public byte[] header() {
        return header;
    }

    public byte[] body() {
        return body;
    }

    /** Moves on to the next message. */
    public void next() {
        complete = false;
        header = EMPTY;
        body = EMPTY;
    }

    /** Releases the buffer. */
    public void release() {
        budget.release(buffer.length);
        buffer = EMPTY;
        size = 0;
    }
}
