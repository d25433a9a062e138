package dev.praetor.base.log;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Sends lines to the local syslog daemon. Callers add them to a bounded queue, which a virtual thread drains. While the
 * daemon is unavailable the sink retries every second. Lines are dropped when the queue is full, and their count is
 * logged later.
 */
public final class SyslogSink implements LogSink, AutoCloseable {

    /** The usual syslog sockets, in the order they are tried. */
    public static final List<String> SOCKETS = List.of("/dev/log", "/var/run/syslog", "/var/run/log");

    private static final int QUEUE_CAPACITY = 8192;
    private static final long RETRY_MILLIS = 1_000;
    private static final long FLUSH_MILLIS = 1_000;

    private final List<String> sockets;
    private final SyslogHeader header;
    private final BlockingQueue<byte[]> queue = new ArrayBlockingQueue<>(QUEUE_CAPACITY);
    private final AtomicLong dropped = new AtomicLong();
    private final AtomicLong unsent = new AtomicLong();
    private final Thread sender;
    private volatile boolean closed;
    private volatile boolean connected;

    /**
     * Starts the sender thread.
     *
     * @param sockets paths of Unix datagram or stream sockets, such as {@link #SOCKETS}
     */
    public SyslogSink(List<String> sockets, SyslogHeader header) {
        this.sockets = List.copyOf(sockets);
        this.header = header;
        sender = Thread.ofVirtual().name("syslog").start(this::run);
    }

    @Override
    public void write(byte[] line) {
        write(Level.INFO, line);
    }

    @Override
    public void write(Level level, byte[] line) {
        unsent.incrementAndGet();
        if (closed || !queue.offer(header.message(level, line, ZonedDateTime.now(ZoneId.systemDefault())))) {
            unsent.decrementAndGet();
            dropped.incrementAndGet();
        }
    }

    private void run() {
        SyslogConnection socket = null;
        try {
            while (!closed) {
                byte[] message = queue.take();
                socket = deliver(message, socket);
                unsent.decrementAndGet();
                long droppedCount = dropped.getAndSet(0);
                if (droppedCount > 0) {
                    socket = deliver(droppedNotice(droppedCount), socket);
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            if (socket != null) {
                socket.close();
            }
        }
    }

    private byte[] droppedNotice(long droppedCount) {
        byte[] text =
                ("(" + droppedCount + " log lines dropped: syslog is too slow)\n").getBytes(StandardCharsets.UTF_8);
        return header.message(Level.WARN, text, ZonedDateTime.now(ZoneId.systemDefault()));
    }

    /**
     * Sends a message, retrying indefinitely, and returns the connection used. A restarted daemon needs a new
     * connection.
     */
    private SyslogConnection deliver(byte[] message, @Nullable SyslogConnection last) throws InterruptedException {
        SyslogConnection socket = last;
        while (true) {
            if (socket != null) {
                try {
                    socket.send(message);
                    connected = true;
                    return socket;
                } catch (IOException disconnected) {
                    connected = false;
                    socket.close();
                }
            }
            socket = connect();
            if (socket == null) {
                Thread.sleep(RETRY_MILLIS);
            }
        }
    }

    private @Nullable SyslogConnection connect() throws InterruptedException {
        for (String path : sockets) {
            try {
                return SyslogConnection.open(path);
            } catch (IOException unavailable) {
                // Try the next socket.
            }
        }
        return null;
    }

    /** Waits up to one second for all earlier lines to be sent. Returns immediately while disconnected. */
    @Override
    public void flush() {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(FLUSH_MILLIS);
        while (connected && unsent.get() > 0 && System.nanoTime() < deadline) {
            try {
                Thread.sleep(1);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    /** Accepts no more lines and discards unsent ones. */
    @Override
    public void close() {
        closed = true;
        sender.interrupt();
    }
}
