package dev.praetor.base.socket;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.time.Timers;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Interrupts blocking socket I/O after a timeout by closing the socket. The working thread creates and closes the
 * deadline, which also closes the guarded socket.
 */
public final class Deadline implements Closeable {

    private final Timers.@Nullable Timeout timeout;

    @GuardedBy("this")
    private @Nullable Closeable guarded;

    @GuardedBy("this")
    private boolean finished;

    @GuardedBy("this")
    private boolean expired;

    /** Starts the timer. */
    public Deadline(Timers timers, Duration duration) {
        timeout = timers.schedule(duration, this::expire);
    }

    private Deadline() {
        timeout = null;
    }

    /** Returns a deadline that never expires. Closing it, from any thread, still closes the socket. */
    public static Deadline none() {
        return new Deadline();
    }

    /** Guards a socket and closes the previous one. */
    public <T extends Closeable> T guard(T socket) {
        Closeable previous;
        boolean alreadyFinished;
        synchronized (this) {
            previous = guarded;
            guarded = socket;
            alreadyFinished = finished;
        }
        closeQuietly(previous);
        if (alreadyFinished) {
            closeQuietly(socket);
        }
        return socket;
    }

    /** Guards a wrapper of the guarded socket. Closing the wrapper closes both. */
    public synchronized <T extends Closeable> T guardWrapper(T wrapper) {
        guarded = wrapper;
        return wrapper;
    }

    /** Stops guarding the socket and leaves it open. Returns false if it is too late for that. */
    public synchronized boolean release() {
        guarded = null;
        return !finished;
    }

    /** Whether the deadline expired before the work finished. */
    public synchronized boolean isExpired() {
        return expired;
    }

    private void expire() {
        synchronized (this) {
            expired = !finished;
        }
        end();
    }

    private void end() {
        Closeable open;
        synchronized (this) {
            finished = true;
            open = guarded;
            guarded = null;
        }
        closeQuietly(open);
    }

    private static void closeQuietly(@Nullable Closeable socket) {
        if (socket == null) {
            return;
        }
        try {
            socket.close();
        } catch (IOException ignored) {
            // harmless: the socket is no longer used
        }
    }

    @Override
    public void close() {
        if (timeout != null) {
            timeout.cancel();
        }
        end();
    }
}
