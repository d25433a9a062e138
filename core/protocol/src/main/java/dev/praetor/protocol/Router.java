package dev.praetor.protocol;

import dev.praetor.base.reply.Reply;

/**
 * Routes an RPC to this process, the leader, any server or another datacenter, transparently to the caller.
 *
 * <p>A failed RPC fails with an {@link RpcException} that carries Consul's error message. A pending RPC can be
 * cancelled.
 */
public interface Router {

    <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller);
}
