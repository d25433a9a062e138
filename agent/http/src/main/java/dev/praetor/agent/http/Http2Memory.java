package dev.praetor.agent.http;

import java.net.InetSocketAddress;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The memory of an HTTP/2 connection's streams. They are counted together, because a thousand small requests are not
 * small. Confined to the connection's event loop.
 *
 * <p>Blocking queries have a share of their own. With one share, a program's watches would use up the memory that is
 * free for each connection, and its heartbeats would depend on the pool.
 *
 * <p>Response bodies count while they wait for the client. One at a time is free, as on an HTTP/1.1 connection, so a
 * response never fails only because it is larger than the pool. It stops being free when its reader stalls. A body that
 * many streams send counts once.
 */
final class Http2Memory {
    private final BodyMemory pool;
    private final BodyMemory.Share share;
    private final BodyMemory.Share waitingShare;
    private final IdentityHashMap<byte[], Unsent> bodies = new IdentityHashMap<>(4);
    private boolean hasFreeBody;
    private long used;
    private long waiting;

    /** A response body and the number of streams that are sending it. */
    private static final class Unsent {
        private long charged;
        private int streams;

        Unsent(long charged) {
            this.charged = charged;
        }
    }

    Http2Memory(BodyMemory pool, InetSocketAddress client) {
        this.pool = pool;
        this.share = pool.share(client);
        this.waitingShare = pool.share(client);
    }

    /** Changes the size of an item. Returns false, and changes nothing, if it grows beyond the limit. */
    boolean resize(long from, long to) {
        if (!share.hold(used + to - from, to)) {
            return false;
        }
        used += to - from;
        return true;
    }

    /** Counts a blocking query. Returns false if it does not fit. */
    boolean addWaiting(long bytes) {
        if (!waitingShare.holdWaiting(waiting + bytes)) {
            return false;
        }
        waiting += bytes;
        return true;
    }

    void removeWaiting(long bytes) {
        waiting -= bytes;
        waitingShare.hold(waiting);
    }

    /** Whether the connection holds more than a few small requests need, besides its blocking queries. */
    boolean isLarge() {
        return share.isLarge();
    }

    /** Counts a non-empty response body for one more stream. Returns false if it does not fit. */
    boolean retain(byte[] body) {
        Unsent unsent = bodies.get(body);
        if (unsent == null) {
            unsent = new Unsent(hasFreeBody ? body.length : 0);
            if (!resize(0, unsent.charged)) {
                return false;
            }
            hasFreeBody = true;
            bodies.put(body, unsent);
        }
        unsent.streams++;
        return true;
    }

    /**
     * Counts the whole of a response whose reader has stalled. Returns false if it leaves too little room for others.
     *
     * @param body the retained body; {@code null} if the response is small or streamed
     */
    boolean retainStalled(byte @Nullable [] body) {
        Unsent unsent = bodies.get(body);
        if (body == null || unsent == null || unsent.charged > 0) {
            return pool.hasRoomToWait(0);
        }
        if (!pool.hasRoomToWait(body.length) || !resize(0, body.length)) {
            return false;
        }
        unsent.charged = body.length;
        hasFreeBody = false;
        return true;
    }

    void release(byte[] body) {
        Unsent unsent = bodies.get(body);
        if (unsent != null && --unsent.streams == 0) {
            bodies.remove(body);
            resize(unsent.charged, 0);
            hasFreeBody &= unsent.charged > 0;
        }
    }
}
