package dev.praetor.server.route;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import java.util.function.Supplier;

/** Reports each call that reaches a server, once, however often it is routed again. Thread-safe. */
public record ObservedRouter(Router router, Supplier<CallObserver> observer) implements Router {

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        return observer.get().receive(method, request, () -> router.call(method, request, caller));
    }
}
