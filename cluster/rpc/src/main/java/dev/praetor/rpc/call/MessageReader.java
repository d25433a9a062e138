package dev.praetor.rpc.call;

import dev.praetor.base.memory.Headroom;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.MemoryLimitException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;

/**
 * Assembles messages, each a header value followed by a body value, from fragmented input. The decoder reads arrays,
 * which are allocated once the message is complete and its size is known. Until then, memory grows only with the bytes
 * received. The owner must {@link #release} an incomplete message. Not thread-safe.
 */
public final class MessageReader {

    private static final byte[] EMPTY = {};

    private final int limit;
    private final HeapPool budget;
    private final ValueScanner scanner = new ValueScanner();
    private final Fragments fragments;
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
        this.fragments = new Fragments(budget);
    }

    /**
     * Consumes bytes until a message is complete. Take the message before calling this again. The buffer may be retained,
     * so its bytes must not be overwritten.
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
            headerSize = fragments.size() + end - from;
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
        int size = fragments.size();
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
        int size = fragments.size();
        if ((size + to - from) / Headroom.LARGE > size / Headroom.LARGE) {
            requireHeadroom(Math.max(Headroom.LARGE, to - from));
        }
        if (!fragments.add(bytes, from, to - from)) {
            throw UndecodableException.exhausted(exhausted(budget));
        }
    }

    private void finish(ByteBuf bytes, int from, int end) throws UndecodableException {
        int size = fragments.size() + (end - from);
        if (size > limit) {
            throw UndecodableException.overLimit("message exceeds the limit of " + limit + " bytes");
        }
        requireHeadroom(size);
        header = join(0, headerSize, bytes, from);
        body = join(headerSize, size - headerSize, bytes, from);
        release();
        headerSize = -1;
        complete = true;
    }

    /** Returns a part of the message, whose last fragment starts at {@code from}. */
    private byte[] join(int offset, int length, ByteBuf last, int from) {
        byte[] joined = new byte[length];
        int copied = fragments.copyTo(offset, joined);
        last.getBytes(from + Math.max(0, offset - fragments.size()), joined, copied, length - copied);
        return joined;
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
        return headerSize > 0 && headerSize <= fragments.size() ? join(0, headerSize, Unpooled.EMPTY_BUFFER, 0) : null;
    }

    /** Returns whether a complete message is available. */
    public boolean isComplete() {
        return complete;
    }

    /** Returns whether a message is partially received. */
    public boolean hasPartialMessage() {
        return fragments.size() > 0;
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

    /** Releases the bytes of an incomplete message. */
    public void release() {
        fragments.release();
    }
}
