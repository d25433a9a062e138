package dev.praetor.server.route;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.NotLeaderException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Routes a forwarded read again when another server becomes the leader. A frozen or partitioned leader keeps its
 * connections open, so the read would otherwise wait for a timeout. Never use it for writes, which the former leader may
 * have committed. Thread-safe.
 */
public final class ForwardedReads {

    private final Executor executor;
    private final Map<Object, Read> pending = new ConcurrentHashMap<>();

    private volatile String leaderId = "";

    /** @param executor runs the reads that an election interrupts */
    public ForwardedReads(Executor executor) {
        this.executor = executor;
    }

    /**
     * Forwards a read.
     *
     * @param send sends it to the current leader
     * @param reroute starts it over
     */
    <T> Reply<T> forward(Supplier<Reply<T>> send, Supplier<Reply<T>> reroute) {
        String sentTo = leaderId;
        Reply<T> sent = send.get();
        Object key = new Object();
        PendingReply<T> result = new PendingReply<>(() -> {
            pending.remove(key);
            sent.cancel();
        });
        Read read = new Read(sentTo, result);
        pending.put(key, read);
        sent.whenDone(outcome -> {
            pending.remove(key);
            result.complete(outcome);
        });
        interruptIfOutdated(key, read);
        return result.otherwise(cause -> {
            if (!(cause instanceof NotLeaderException)) {
                return Reply.failed(cause);
            }
            sent.cancel();
            return reroute.get();
        });
    }

    /** Called when leadership changes. Reads keep waiting during an election, because their leader may win it. */
    public void leadership(Leadership leadership) {
        if (!leadership.leaderId().isEmpty()) {
            leaderId = leadership.leaderId();
            pending.forEach(this::interruptIfOutdated);
        }
    }

    private void interruptIfOutdated(Object key, Read read) {
        if (!read.leaderId().equals(leaderId) && pending.remove(key) != null) {
            executor.execute(() -> read.result().fail(new NotLeaderException("the leader has changed")));
        }
    }

    /** A read in flight, with the leader at the time it was sent. */
    private record Read(String leaderId, PendingReply<?> result) {}
}
