package dev.praetor.server.dispatch;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.PermissionRule;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;

/**
 * Implements one RPC method on a server. The request has already been routed to a server that may handle it. Called on
 * any thread, usually an event loop, and must not block.
 *
 * <p>Fails with {@link RpcException} if the request is rejected. Fails with
 * {@link dev.praetor.rpc.NotLeaderException} if this server turns out not to be the leader and nothing was
 * changed, in which case the router retries.
 *
 * <p>The method's required permissions have already been enforced. The implementation enforces those that the method
 * declares as checked or filtered; see {@link PermissionRule}.
 */
@FunctionalInterface
public interface ServiceMethod<Q, R> {

    Reply<RpcResponse<R>> call(Q request, Permissions permissions);
}
