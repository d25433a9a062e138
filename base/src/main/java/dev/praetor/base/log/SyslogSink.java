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
 * Sends lines to the syslog daemon of this machine. Callers only put them into a bounded queue, from which a virtual thread sends them. While no daemon takes
 * lines the sink tries again every second; what finds the queue full meanwhile is dropped, and the number of dropped lines is told afterwards.
 */
public final class SyslogSink implements LogSink, AutoCloseable {

    /** Where daemons listen, in the order in which they are tried. */
    public static final List<String> SOCKETS = List.of("/dev/log", "/var/run/syslog", "/var/run/log");

    private static final int MOST_WAITING = 8192;
    private static final long PAUSE_MILLIS = 1_000;
    private static final long FLUSH_MILLIS = 1_000;

    private final List<String> sockets;
    private final SyslogHeader header;
    private final BlockingQueue<byte[]> waiting = new ArrayBlockingQueue<>(MOST_WAITING);
    private final AtomicLong dropped = new AtomicLong();
    private final AtomicLong unsent = new AtomicLong();
    private final Thread sender;
    private volatile boolean closed;
    private volatile boolean connected;

    /**
     * Begins to send.
     *
     * @param sockets files of Unix datagram or stream sockets, such as {@link #SOCKETS}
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
        if (closed || !waiting.offer(header.message(level, line, ZonedDateTime.now(ZoneId.systemDefault())))) {
            unsent.decrementAndGet();
            dropped.incrementAndGet();
        }
    }

    private void run() {
        SyslogConnection socket = null;
        try {
            while (!closed) {
                byte[] message = waiting.take();
                socket = deliver(message, socket);
                unsent.decrementAndGet();
                long missing = dropped.getAndSet(0);
                if (missing > 0) {
                    socket = deliver(note(missing), socket);
                }
            }
        } catch (InterruptedException end) {
            Thread.currentThread().interrupt();
        } finally {
            if (socket != null) {
                socket.close();
            }
        }
    }

    private byte[] note(long missing) {
        byte[] text =
                ("(" + missing + " log lines dropped: syslog did not keep up)\n").getBytes(StandardCharsets.UTF_8);
        return header.message(Level.WARN, text, ZonedDateTime.now(ZoneId.systemDefault()));
    }

    /** Sends a message, however long that takes, and gives the socket that took it. A daemon that was started anew has a new socket. */
    private SyslogConnection deliver(byte[] message, @Nullable SyslogConnection last) throws InterruptedException {
        SyslogConnection socket = last;
        while (true) {
            if (socket != null) {
                try {
                    socket.send(message);
                    connected = true;
                    return socket;
                } catch (IOException gone) {
                    connected = false;
                    socket.close();
                }
            }
            socket = connect();
            if (socket == null) {
                Thread.sleep(PAUSE_MILLIS);
            }
        }
    }

    private @Nullable SyslogConnection connect() throws InterruptedException {
        for (String path : sockets) {
            try {
                return SyslogConnection.open(path);
            } catch (IOException notThere) {
                // The next one may be.
            }
        }
        return null;
    }

    /** Waits until all lines taken so far are sent, a second at most; not at all while no daemon takes any. */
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

    /** Takes no more lines; what was not sent is lost. */
    @Override
    public void close() {
        closed = true;
        sender.interrupt();
    }
}
