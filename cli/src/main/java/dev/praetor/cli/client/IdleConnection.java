package dev.praetor.cli.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.http.WebConnection;
import dev.praetor.base.socket.Deadline;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A connection that a command may use again. Thread-safe.
 *
 * <p>A write on a connection that the agent has just closed has an unknown outcome. A connection is therefore reused only
 * for a moment after its last response, which is less than the time that a stopping agent leaves it open.
 *
 * @param client identifies the TLS and proxy settings
 * @param socket closes the connection
 */
record IdleConnection(String origin, Object client, WebConnection web, Deadline socket, long idleSince) {

    private static final long MAX_IDLE_NANOS = 200_000_000;
    private static final int MAX_IDLE = 4;

    /** Oldest first. Clients are never closed, so the limit applies to the process, which may run many commands. */
    @GuardedBy("IDLE")
    private static final List<IdleConnection> IDLE = new ArrayList<>();

    /** Removes and returns an idle connection of a client, if it has one. */
    static @Nullable IdleConnection take(Object client, String origin) {
        synchronized (IDLE) {
            int index = find(client, origin);
            return index < 0 ? null : IDLE.remove(index);
        }
    }

    static boolean isAvailable(Object client, String origin) {
        return find(client, origin) >= 0;
    }

    private static int find(Object client, String origin) {
        synchronized (IDLE) {
            for (int index = IDLE.size() - 1; index >= 0; index--) {
                IdleConnection idle = IDLE.get(index);
                if (idle.client.equals(client)
                        && idle.origin.equals(origin)
                        && System.nanoTime() - idle.idleSince < MAX_IDLE_NANOS) {
                    return index;
                }
            }
            return -1;
        }
    }

    static void release(Object client, String origin, WebConnection web, Deadline socket) {
        long now = System.nanoTime();
        synchronized (IDLE) {
            IDLE.add(new IdleConnection(origin, client, web, socket, now));
            while (IDLE.size() > MAX_IDLE || now - IDLE.getFirst().idleSince >= MAX_IDLE_NANOS) {
                IDLE.removeFirst().socket.close();
            }
        }
    }
}
