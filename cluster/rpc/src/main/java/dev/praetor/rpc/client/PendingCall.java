package dev.praetor.rpc.client;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.model.history.WriteOrigin;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.ServerAddress;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A call in flight. Created on any thread, then confined to the event loop of its {@link Peer}. */
final class PendingCall {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.rpc");

    final ServerAddress server;
    final String method;
    final byte[] body;
    final WriteOrigin client;
    final long deadline;
    final PendingReply<byte[]> reply;
    /** The stream it was sent on, or null while it waits for a connection or stream. */
    @Nullable
    CallStream stream;
    /** Its index in the deadline list, or -1 if it is not tracked. */
    int deadlineIndex = -1;

    private volatile @Nullable Peer peer;

    PendingCall(ServerAddress server, String method, byte[] body, Duration timeout, WriteOrigin client, long now) {
        this.client = client;
        this.server = server;
        this.method = method;
        this.body = body;
        this.deadline = now + timeout.toNanos();
        this.reply = new PendingReply<>(this::cancelled);
    }

    /** Sets the owning peer. Call before submitting the call to that peer. */
    void peer(Peer next) {
        peer = next;
    }

    private void cancelled() {
        Peer current = peer;
        if (current != null) {
            current.run(() -> current.abandon(this));
        }
    }

    void fail(String message, @Nullable Throwable cause) {
        CallStream used = stream;
        complete(new Outcome.Failure<>(new CallFailedException(message, used != null && used.transmitted(), cause)));
    }

    /** Completes the reply. An exception from the caller's callback must not break the shared connection. */
    void complete(Outcome<byte[]> outcome) {
        try {
            reply.complete(outcome);
        } catch (RuntimeException error) {
            LOG.atError().addKeyValue("method", method).setCause(error).log("RPC response callback threw an exception");
        }
    }
}
