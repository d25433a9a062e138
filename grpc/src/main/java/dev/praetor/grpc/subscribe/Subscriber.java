package dev.praetor.grpc.subscribe;

import dev.praetor.grpc.Refusals;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.server.auth.HeldRights;
import dev.praetor.server.route.RpcException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** One client that follows something. What was sent to it is known on the event loop of its connection; the other methods may be called on any thread. */
final class Subscriber implements HeldRights.End {

    private static final Status OTHER_RIGHTS =
            new Status(Code.ABORTED, "subscription closed by server, ACL change occurred");

    /** A client that takes nothing may be behind by so many bytes before it is given up. */
    private static final long MOST_BEHIND = 8L << 20;

    private final Responder responder;
    private final boolean resuming;
    private @Nullable Step sent;

    /** Bytes of changes that were queued since the connection last caught up. */
    private long behind;

    /** @param resuming whether the client knows something from an earlier stream, which a snapshot makes void */
    Subscriber(Responder responder, boolean resuming) {
        this.responder = responder;
        this.resuming = resuming;
    }

    Executor loop() {
        return responder.loop();
    }

    /** Sends everything at first, unless that was done; then what comes after the step that it belongs to. */
    void begin(byte[] snapshot, Step step) {
        loop().execute(() -> {
            if (sent == null) {
                sent = step;
                if (resuming) {
                    responder.send(EventForm.newSnapshotToFollow());
                }
                responder.send(snapshot);
                deliver();
            }
        });
    }

    /**
     * Sends the changes since the last call. They wait in the connection, where they count toward the client's memory limit. Resets the stream of a client that is
     * too far behind. Only on the event loop.
     */
    void deliver() {
        Step last = sent;
        if (last == null) {
            return;
        }
        for (Step next = last.next(); next != null; next = next.next()) {
            sent = next;
            behind = responder.isDrained() ? 0 : behind + next.events().length;
            if (behind > MOST_BEHIND) {
                responder.reset();
            }
            responder.send(next.events());
        }
    }

    void end(Status status) {
        responder.end(status);
    }

    @Override
    public void ended(@Nullable RpcException refusal) {
        responder.end(refusal == null ? OTHER_RIGHTS : Refusals.of(refusal));
    }
}
