package dev.praetor.server.route;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.Routing;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.rpc.delivery.LeaderHold;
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
     * Dispatches a request. {@code local} and {@code atLeader} may run more than once, but only after an attempt that
     * had no effect.
     *
     * @param routing the request's routing rules
     * @param local handles it in this process; throws {@link TryAgainException} if it cannot yet and had no effect
     * @param atLeader forwards it to the leader; the same as {@code local} on a standalone server
     * @param remoteDatacenter forwards it to the named datacenter
     */
    public <Q, T> Reply<T> dispatch(
            Routing<Q> routing,
            Q request,
            Supplier<Reply<T>> local,
            Supplier<Reply<T>> atLeader,
            Function<String, Reply<T>> remoteDatacenter) {
        String target = routing.datacenter().apply(request);
        if (!target.isEmpty() && !target.equals(datacenter)) {
            return remoteDatacenter.apply(target);
        }
        if (routing.kind() != Routing.Kind.LEADER) {
            return once(local);
        }
        boolean stale = routing.acceptsStale(request);
        if (routing.readsLocalState(request) && hold.canServe(stale)) {
            try {
                return local.get();
            } catch (TryAgainException tooEarly) {
                // Fall through and wait, as when there is no leader.
            } catch (RuntimeException failure) {
                return Reply.failed(failure);
            }
        }
        return hold.call(stale, () -> attempt(hold.canServe(stale) ? local : atLeader));
    }

    /** Runs a request that needs no leader, without waiting or retrying. */
    private static <T> Reply<T> once(Supplier<Reply<T>> handler) {
        try {
            return handler.get();
        } catch (TryAgainException tooEarly) {
            return Reply.failed(RpcException.from(tooEarly));
        } catch (RuntimeException failure) {
            return Reply.failed(failure);
        }
    }

    private static <T> Reply<T> attempt(Supplier<Reply<T>> handler) {
        try {
            return handler.get();
        } catch (RuntimeException failure) {
            return Reply.failed(failure);
        }
    }
}
