package dev.praetor.protocol;

import dev.praetor.base.reply.Reply;
import java.util.List;

/** Shows each successful response to observers, in their order, before the caller gets it. */
public record ObservedRouter(Router next, List<Observer> observers) implements Router {

    /** Must be thread-safe, and must not block. */
    public interface Observer {
        <Q> void responded(Method<Q, ?> method, Q request, Object response);
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        return next.call(method, request, caller).map(response -> {
            observers.forEach(observer -> observer.responded(method, request, response.value()));
            return response;
        });
    }
}
