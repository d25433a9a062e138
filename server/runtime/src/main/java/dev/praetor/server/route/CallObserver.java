package dev.praetor.server.route;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.rpc.delivery.LeaderHold;
import java.util.function.Supplier;

/**
 * Measures a server's RPCs, whether they come from its own agent or from the server port. A forwarded RPC is
 * <em>received</em> by every server on its way, but <em>served</em> by only one. Called on any thread; must not block.
 */
public interface CallObserver {

    /** Measures nothing. */
    CallObserver NONE = new CallObserver() {};

    /** Runs a call that has reached this server, including any forwarding and waiting for a leader. */
    default <Q, R> Reply<RpcResponse<R>> receive(Method<Q, R> method, Q request, Supplier<Reply<RpcResponse<R>>> call) {
        return call.get();
    }

    /**
     * Runs a call's endpoint on this server. The call may throw instead of returning a failed reply, and the
     * exception must propagate. If it fails with a {@linkplain LeaderHold#isRetried retried} error, it had no
     * effect and is served again, here or elsewhere.
     */
    default <Q, R> Reply<RpcResponse<R>> serve(Method<Q, R> method, Q request, Supplier<Reply<RpcResponse<R>>> call) {
        return call.get();
    }

    /** Called when this server forwards a call to another datacenter. */
    default void leftDatacenter() {}
}
