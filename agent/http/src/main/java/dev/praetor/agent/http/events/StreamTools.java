package dev.praetor.agent.http.events;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import java.util.concurrent.Executor;

/**
 * The dependencies of a stream.
 *
 * @param executor compares and encodes rows, which may take too long for an event loop
 */
record StreamTools(Router router, Timers timers, Executor executor) {

    /** Makes an RPC. An exception becomes a failed reply. */
    <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        return Reply.defer(() -> router.call(method, request, caller));
    }
}
