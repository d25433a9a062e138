package dev.praetor.migration.standby;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.Codec;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.rpc.delivery.CallBodies;
import dev.praetor.server.endpoint.Responses;

/** Routes the RPCs of this server's own agent, such as those for HTTP and DNS requests. */
record SwitchedRouter(Router local, ConsulCalls consul, RequestSwitch requests) implements Router {
    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        if (CallKind.isOwn(method)) {
            return local.call(method, request, caller);
        }
        QueryOptions options = method.routing().optionsOf(request);
        CallKind kind = CallKind.of(method, options);
        return requests.call(kind, 0, (relayed, delayed) -> {
            Q sent = delayed && RequestBodies.blocks(options) ? withoutWait(request, method.requestCodec()) : request;
            if (!relayed) {
                return local.call(method, sent, caller);
            }
            return consul.call(method.name(), CallBodies.encode(sent, method.requestCodec()), kind, options, null)
                    .map(body -> Responses.unshared(CallBodies.decode(body, method.replyCodec())));
        });
    }

    private static <Q> Q withoutWait(Q query, Codec<Q> codec) {
        return CallBodies.decode(RequestBodies.withoutWait(CallBodies.encode(query, codec)), codec);
    }
}
