package dev.praetor.rpc.yamux;

import java.util.ArrayDeque;
import java.util.Deque;

/** A FIFO queue of bytes to send that does not copy them. Not thread-safe. */
public final class ByteQueue {

    private static final class Chunk {
        final byte[] bytes;
        int at;

        Chunk(byte[] bytes) {
            this.bytes = bytes;
        }
    }

    /** Receives bytes removed from a queue. */
    @FunctionalInterface
    public interface Sink {
        void accept(byte[] bytes, int from, int to);
    }

    private final Deque<Chunk> chunks = new ArrayDeque<>(4);
    private long size;

    /** Appends an array, which must not be modified afterwards. */
    public void add(byte[] bytes) {
        if (bytes.length > 0) {
            chunks.add(new Chunk(bytes));
            size += bytes.length;
        }
    }

    public long size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    public void clear() {
        chunks.clear();
        size = 0;
    }

    /** Removes the next {@code count} bytes. The queue must hold at least that many. */
    public void drain(int count, Sink sink) {
        size -= count;
        int remaining = count;
        while (remaining > 0) {
            Chunk first = chunks.getFirst();
            int length = Math.min(remaining, first.bytes.length - first.at);
            sink.accept(first.bytes, first.at, first.at + length);
            first.at += length;
            remaining -= length;
            if (first.at == first.bytes.length) {
                chunks.removeFirst();
            }
        }
    }
}
