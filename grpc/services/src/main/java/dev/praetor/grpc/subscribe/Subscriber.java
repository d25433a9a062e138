package dev.praetor.grpc.subscribe;

import dev.praetor.grpc.Responder;
import dev.praetor.grpc.RpcStatuses;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.dispatch.HeldPermissions;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * One subscribed client. Its delivery state is confined to its connection's event loop; the other methods are
 * thread-safe.
 */
final class Subscriber implements HeldPermissions.EndListener {

    private static final Status ACL_CHANGED =
            new Status(Code.ABORTED, "subscription closed by server, ACL change occurred");

    /** How many bytes a client that is not reading may fall behind before its stream is reset. */
    private static final long MAX_LAG_BYTES = 8L << 20;

    private final Responder responder;
    private final boolean resuming;
    private @Nullable Step lastSent;

    /** Bytes of changes that were queued since the connection last caught up. */
    private long lagBytes;

    /**
     * @param resuming whether the client has state from an earlier stream, which it must discard
     */
    Subscriber(Responder responder, boolean resuming) {
        this.responder = responder;
        this.resuming = resuming;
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
            lagBytes = responder.isDrained() ? 0 : lagBytes + next.events().length;
            if (lagBytes > MAX_LAG_BYTES) {
                responder.reset();
            }
            responder.send(next.events());
        }
    }

    void end(Status status) {
        responder.end(status);
    }

    @Override
    public void ended(@Nullable RpcException error) {
        responder.end(error == null ? ACL_CHANGED : RpcStatuses.of(error));
    }
}
