package dev.praetor.server.route;

import dev.praetor.base.reply.Reply;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Decides where an RPC or snapshot request is handled: on this server, on the leader or in another datacenter
 * (semantics.md 1.1, 1.2). A request that needs a leader waits for one in the {@link LeaderHold}. Thread-safe.
 *
 * @param datacenter the local datacenter
 */
public record Placement(String datacenter, LeaderHold hold) {

    /**
     * Dispatches a request. {@code here} and {@code atLeader} may run more than once, but only after an attempt that
     * had no effect.
     *
     * @param routing the request's routing rules
     * @param here handles it in this process; throws {@link TryAgainException} if it cannot yet and had no effect
     * @param atLeader forwards it to the leader; the same as {@code here} on a standalone server
     * @param elsewhere forwards it to the named datacenter
     */
    public <Q, T> Reply<T> answer(
            Routing<Q> routing,
            Q request,
            Supplier<Reply<T>> here,
            Supplier<Reply<T>> atLeader,
            Function<String, Reply<T>> elsewhere) {
        String wanted = routing.datacenter().apply(request);
        if (!wanted.isEmpty() && !wanted.equals(datacenter)) {
            return elsewhere.apply(wanted);
        }
        if (routing.kind() == Routing.Kind.THIS_SERVER) {
            return once(here);
        }
        boolean stale = routing.acceptsStale(request);
        if (routing.readsStateAtHand(request) && hold.mayAnswer(stale)) {
            try {
                return here.get();
            } catch (TryAgainException tooEarly) {
                // Fall through and wait, as when there is no leader.
            } catch (RuntimeException failure) {
                return Reply.failed(failure);
            }
        }
        return hold.call(stale, () -> attempt(hold.mayAnswer(stale) ? here : atLeader));
    }

    /** Runs a request that needs no leader, without waiting or retrying. */
    private static <T> Reply<T> once(Supplier<Reply<T>> answer) {
        try {
            return answer.get();
        } catch (TryAgainException tooEarly) {
            return Reply.failed(new RpcException(String.valueOf(tooEarly.getMessage())));
        } catch (RuntimeException failure) {
            return Reply.failed(failure);
        }
    }

    private static <T> Reply<T> attempt(Supplier<Reply<T>> answer) {
        try {
            return answer.get();
        } catch (RuntimeException failure) {
            return Reply.failed(failure);
        }
    }
}
