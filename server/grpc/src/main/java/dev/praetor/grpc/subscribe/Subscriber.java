package dev.praetor.grpc.subscribe;

import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * One subscribed client. Its delivery state is confined to its connection's event loop; the other methods are
 * thread-safe.
 */
final class Subscriber {

    static final Status RESET =
            new Status(Code.ABORTED, "subscription closed by server, client must reset state and resubscribe");

    /**
     * Client agents reject messages above 8 MiB. For a larger batch, the subscriber is reset and gets a snapshot, which
     * is split into many messages.
     */
    private static final int MAX_BATCH_BYTES = 4 << 20;

    /** How many bytes a client that is not reading may fall behind before its stream is reset. */
    private static final long MAX_LAG_BYTES = 8L << 20;

    private final Responder responder;
    private final boolean resuming;
    private final Visibility visibility;
    private @Nullable Step lastSent;

    /** Bytes of changes that were queued since the connection last caught up. */
    private long lagBytes;

    /**
     * @param resuming whether the client has state from an earlier stream, which it must discard
     */
    Subscriber(Responder responder, boolean resuming, Visibility visibility) {
        this.responder = responder;
        this.resuming = resuming;
        this.visibility = visibility;
    }

    Visibility visibility() {
        return visibility;
    }

    Executor loop() {
        return responder.loop();
    }

    /** Sends the snapshot, unless it was already sent, and then the changes after {@code step}. */
    void begin(byte[] snapshot, Step step) {
        loop().execute(() -> {
            if (lastSent == null) {
                lastSent = step;
                if (resuming) {
                    responder.send(EventWriter.newSnapshotToFollow());
                }
                responder.send(snapshot);
                deliver();
            }
        });
    }

    /**
     * Sends the changes since the last call. They wait in the connection, where they count toward the client's memory
     * limit. Resets the stream of a client that is too far behind. Must be called on the event loop.
     */
    void deliver() {
        Step last = lastSent;
        if (last == null) {
            return;
        }
        for (Step next = last.next(); next != null; next = next.next()) {
            lastSent = next;
            send(last.update().eventsFor(visibility));
            last = next;
        }
    }

    private void send(byte[] events) {
        if (events.length > MAX_BATCH_BYTES) {
            responder.end(RESET);
            return;
        }
        lagBytes = responder.isDrained() ? 0 : lagBytes + events.length;
        if (lagBytes > MAX_LAG_BYTES) {
            responder.reset();
        }
        responder.send(events);
    }

    void end(Status status) {
        responder.end(status);
    }
}
