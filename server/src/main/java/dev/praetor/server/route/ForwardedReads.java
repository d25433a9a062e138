package dev.praetor.server.route;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Leadership;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Routes a forwarded read again when another server becomes the leader. A frozen or partitioned leader keeps its
 * connections open, so the read would otherwise wait for a timeout. Never use it to send a write again, because the former
 * leader may have committed it. Thread-safe.
 */
public final class ForwardedReads {

    private final Executor executor;

    /** Maps the signal that reroutes each read to the leader that the read was sent to. */
    private final Map<PendingReply<Boolean>, String> pending = new ConcurrentHashMap<>();

    private volatile String leaderId = "";

    /** @param executor runs the reads that are rerouted */
    public ForwardedReads(Executor executor) {
        this.executor = executor;
    }

    /**
     * Forwards a read. The first attempt stays open after an election: a former leader that is still running ends its
     * blocking queries at once, while a rerouted query starts its wait over and may outlast the caller's timeout.
     *
     * @param send sends it to the current leader
     * @param reroute starts it over
     */
    <T> Reply<T> forward(Supplier<Reply<T>> send, Supplier<Reply<T>> reroute) {
        String sentTo = leaderId;
        Reply<T> sent = send.get();
        PendingReply<Boolean> elected = new PendingReply<>();
        Reply<T> rerouted = elected.then(_ -> reroute.get());
        Runnable stop = () -> {
            pending.remove(elected);
            sent.cancel();
            rerouted.cancel();
        };
        PendingReply<T> result = new PendingReply<>(stop);
        Consumer<Outcome<T>> finish = outcome -> {
            result.complete(outcome);
            stop.run();
        };
        pending.put(elected, sentTo);
        rerouted.whenDone(finish);
        sent.whenDone(outcome -> {
            boolean onlyAttempt = pending.remove(elected) != null;
            if (onlyAttempt || outcome instanceof Outcome.Success<T>) {
                finish.accept(outcome);
            }
        });
        rerouteIfOutdated(elected, sentTo);
        return result;
    }

    /** Called when leadership changes. Reads keep waiting during an election, because their leader may win it. */
    public void leadership(Leadership leadership) {
        if (!leadership.leaderId().isEmpty()) {
            leaderId = leadership.leaderId();
            pending.forEach(this::rerouteIfOutdated);
        }
    }

    private void rerouteIfOutdated(PendingReply<Boolean> elected, String sentTo) {
        if (!sentTo.equals(leaderId) && pending.remove(elected) != null) {
            executor.execute(() -> elected.succeed(true));
        }
    }
}
