package dev.praetor.agent.wan;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.server.route.Caller;
import dev.praetor.server.route.Encodings;
import dev.praetor.server.route.Method;
import dev.praetor.server.route.Router;
import dev.praetor.server.route.RpcResponse;
import java.util.function.BooleanSupplier;

/**
 * Applies {@code translate_wan_addrs} to HTTP API responses about other datacenters. Thread-safe.
 *
 * @param datacenter the local datacenter, whose addresses are not translated
 * @param isOn called for each request, because the setting is reloadable
 */
public record TranslatingRouter(Router router, String datacenter, BooleanSupplier isOn) implements Router {

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        Reply<RpcResponse<R>> reply = router.call(method, request, caller);
        return isOn.getAsBoolean() ? reply.map(answer -> translated(method, request, answer)) : reply;
    }

    /** Translates a response, which may come from the agent cache. */
    public <Q, R> RpcResponse<R> translated(Method<Q, R> method, Q request, RpcResponse<R> answer) {
        // A prepared query may have failed over to another datacenter.
        String from = answer.value() instanceof PreparedQueryExecuteResponse found
                ? found.datacenter()
                : method.routing().datacenter().apply(request);
        boolean isOurs = from.isEmpty() || from.equals(datacenter);
        return isOurs || !isOn.getAsBoolean()
                ? answer
                : new RpcResponse<>(WanAddresses.in(answer.value()), Encodings.NONE);
    }
}
