package dev.praetor.cli.terminal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;

/**
 * A status line on standard error for a long operation. It appears after a second and is erased on close. If standard
 * error is not a terminal, nothing is printed. Thread-safe.
 */
public final class Progress implements AutoCloseable {

    private static final Duration DELAY = Duration.ofSeconds(1);
    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final double MEBIBYTE = 1 << 20;

    private final PrintStream out;
    private final LongFunction<String> status;
    private final AtomicLong done = new AtomicLong();

    @GuardedBy("this")
    private int width;

    @GuardedBy("this")
    private long seconds;

    @GuardedBy("this")
    private boolean closed;

    Progress(PrintStream out, LongFunction<String> status) {
        this.out = out;
        this.status = status;
    }

    /**
     * Starts counting.
     *
     * @param status formats the amount that is done
     */
    public static Progress start(Terminal terminal, LongFunction<String> status) {
        PrintStream error = terminal.error();
        Progress progress = new Progress(error instanceof EscapingStream escaping ? escaping.raw() : error, status);
        if (terminal.isStderrTty()) {
            Thread.ofPlatform().daemon().name("progress").start(progress::refresh);
        }
        return progress;
    }

    /** Formats a number of bytes, with a percentage if the total is positive. */
    public static String bytes(long count, long total) {
        String size = String.format(Locale.ROOT, "%.1f MiB", count / MEBIBYTE);
        return total > 0 ? size + " (" + Math.min(100, 100 * count / total) + "%)" : size;
    }

    private void refresh() {
        try {
            long start = System.nanoTime();
            Thread.sleep(DELAY);
            while (draw(Duration.ofNanos(System.nanoTime() - start).toSeconds())) {
                Thread.sleep(INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Draws the line, or returns false if it is closed. */
    synchronized boolean draw(long elapsedSeconds) {
        if (closed) {
            return false;
        }
        seconds = elapsedSeconds;
        String line = status.apply(done.get()) + ", " + seconds + "s";
        out.print("\r" + line + " ".repeat(Math.max(0, width - line.length())));
        out.flush();
        width = line.length();
        return true;
    }

    @GuardedBy("this")
    private void erase() {
        if (width > 0) {
            out.print("\r" + " ".repeat(width) + "\r");
            out.flush();
            width = 0;
        }
    }

    /** Adds to the amount that is done. */
    public void add(long amount) {
        done.addAndGet(amount);
    }

    /** Prints a line of the command's output above the status line. */
    public synchronized void println(PrintStream target, String line) {
        boolean visible = width > 0;
        erase();
        target.println(line);
        if (visible) {
            target.flush();
            draw(seconds);
        }
    }

    /** Returns a stream that counts the bytes read. */
    public InputStream counting(InputStream source) {
        return new FilterInputStream(source) {
            @Override
            public int read() throws IOException {
                int value = in.read();
                add(value < 0 ? 0 : 1);
                return value;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int count = in.read(bytes, offset, length);
                add(Math.max(0, count));
                return count;
            }
        };
    }

    /** Returns a stream that counts the bytes written. */
    public OutputStream counting(OutputStream target) {
        return new FilterOutputStream(target) {
            @Override
            public void write(int value) throws IOException {
                target.write(value);
                add(1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                target.write(bytes, offset, length);
                add(length);
            }
        };
    }

    @Override
    public synchronized void close() {
        closed = true;
        erase();
    }
}
