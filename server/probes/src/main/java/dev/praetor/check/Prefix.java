package dev.praetor.check;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Keeps the first bytes of a stream, and passes all of them to a {@link Tail}. Owned by the thread that fills it. */
final class Prefix extends OutputStream {

    private final ByteArrayOutputStream kept = new ByteArrayOutputStream(0);
    private final int maximum;
    private final Tail tail;
    private boolean written;
    private long firstWriteNanos;
    private long lastWriteNanos;

    Prefix(int maximum, Tail tail) {
        this.maximum = maximum;
        this.tail = tail;
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
        lastWriteNanos = System.nanoTime();
        if (!written) {
            written = true;
            firstWriteNanos = lastWriteNanos;
        }
        kept.write(bytes, from, Math.min(length, maximum - kept.size()));
        tail.write(bytes, from, length);
    }

    /** Returns whether the stream has been silent for longer than it was sending. */
    boolean hasStalled() {
        return !written || System.nanoTime() - lastWriteNanos > lastWriteNanos - firstWriteNanos;
    }

    String text() {
        return kept.toString(StandardCharsets.UTF_8);
    }
}
