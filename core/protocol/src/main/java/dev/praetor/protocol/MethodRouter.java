package dev.praetor.protocol;

import dev.praetor.base.reply.Reply;
import java.util.IdentityHashMap;
import java.util.function.UnaryOperator;

/** Passes the calls of some methods to typed handlers, and all others to the next router. Immutable. */
public final class MethodRouter implements Router {

    /** Handles the calls of one method. */
    public interface Handler<Q, R> {
        Reply<RpcResponse<R>> call(Q request, Caller caller);
    }

    private final Router next;
    private final IdentityHashMap<Method<?, ?>, Handler<?, ?>> handlers = new IdentityHashMap<>();

    public MethodRouter(Router next) {
        this.next = next;
    }

    /** Returns a copy with another step for a method. The function gets the method's current handler. */
    public <Q, R> MethodRouter with(Method<Q, R> method, UnaryOperator<Handler<Q, R>> step) {
        MethodRouter copy = new MethodRouter(next);
        copy.handlers.putAll(handlers);
        copy.handlers.put(method, step.apply(handlerOf(method)));
        return copy;
    }

    /** Returns what this router does with a method's calls. */
    @SuppressWarnings("unchecked") // "with" stores only handlers that have the types of their key
    public <Q, R> Handler<Q, R> handlerOf(Method<Q, R> method) {
        Handler<Q, R> handler = (Handler<Q, R>) handlers.get(method);
        return handler != null ? handler : (request, caller) -> next.call(method, request, caller);
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        return handlers.containsKey(method)
                ? handlerOf(method).call(request, caller)
                : next.call(method, request, caller);
    }
}
