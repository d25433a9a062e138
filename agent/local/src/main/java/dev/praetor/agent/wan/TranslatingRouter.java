package dev.praetor.agent.wan;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import java.util.function.BooleanSupplier;

/**
 * Applies {@code translate_wan_addrs} to HTTP API responses about other datacenters. Thread-safe.
 *
 * @param datacenter the local datacenter, whose addresses are not translated
 * @param enabled called for each request, because the setting is reloadable
 */
public record TranslatingRouter(Router router, String datacenter, BooleanSupplier enabled) implements Router {

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        Reply<RpcResponse<R>> reply = router.call(method, request, caller);
        return enabled.getAsBoolean() ? reply.map(response -> translate(method, request, response)) : reply;
    }

    /** Translates a response, which may come from the agent cache. */
    public <Q, R> RpcResponse<R> translate(Method<Q, R> method, Q request, RpcResponse<R> response) {
        // A prepared query may have failed over to another datacenter.
        String from = response.value() instanceof PreparedQueryExecuteResponse found
                ? found.datacenter()
                : method.routing().datacenter().apply(request);
        boolean isLocal = from.isEmpty() || from.equals(datacenter);
        return isLocal || !enabled.getAsBoolean()
                ? response
                : new RpcResponse<>(WanAddresses.translate(response.value()), Encodings.NONE);
    }
}
