package dev.praetor.migration.standby;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.AllMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.StatusMethods;
import dev.praetor.rpc.CallHandler;
import dev.praetor.rpc.CallOrigin;

/** Handles RPCs on the server port. Requests stay encoded, so Consul also receives unknown methods and fields. */
record SwitchedCalls(CallHandler local, ConsulCalls consul, RequestSwitch requests) implements CallHandler {
    /** The estimated memory of a call besides its body. */
    private static final int CALL_BYTES = 512;

    @Override
    public Reply<byte[]> call(String name, byte[] body, CallOrigin origin) {
        if (origin.insecure() != CallOrigin.isInsecureMethod(name) || PeerCalls.isMarked(name, body)) {
            return local.call(name, body, origin);
        }
        Route route = requests.route();
        if (name.equals(StatusMethods.RAFT_STATS.name()) && (route.relayed() || route.held())) {
            // Consul would promote a healthy server, and then wait for its vote.
            return Reply.failed(new RpcException("this server is a Praetor standby, and must remain a non-voter"));
        }
        Method<?, ?> method = AllMethods.find(name);
        if (method != null && CallKind.isOwn(method)) {
            return local.call(name, body, origin);
        }
        QueryOptions options = RequestBodies.options(body);
        CallKind kind = CallKind.of(method, options);
        return requests.call(kind, (long) CALL_BYTES + name.length() + body.length, (relayed, delayed) -> {
            byte[] sent = delayed && RequestBodies.blocks(options) ? RequestBodies.withoutWait(body) : body;
            return relayed ? consul.call(name, sent, kind, options, origin) : local.call(name, sent, origin);
        });
    }

    @Override
    public boolean isRepeatable(String method) {
        return local.isRepeatable(method);
    }
}
