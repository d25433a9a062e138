package dev.praetor.server.route;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.history.WriteOrigin;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.ServerAddress;
import java.time.Duration;

/** Sends RPCs to a specific server, whether or not it is the leader. Thread-safe. */
public final class PeerClient {

    private final CallClient client;
    private final DecodedResponseCache replies = new DecodedResponseCache();

    public PeerClient(CallClient client) {
        this.client = new NamedPortsFallback(client);
    }

    /** Sends an RPC without retrying. Fails like {@link CallClient#call}, or if the response cannot be decoded. */
    public <Q, R> Reply<R> call(ServerAddress server, Method<Q, R> method, Q request, Duration timeout) {
        return exchange(server, method, request, timeout).map(RpcResponse::value);
    }

    /** Like {@link #call}, but also returns the response's shared encodings. */
    public <Q, R> Reply<RpcResponse<R>> exchange(
            ServerAddress server, Method<Q, R> method, Q request, Duration timeout) {
        return forward(server, method, request, timeout, Caller.SELF, false);
    }

    /** Like {@link #exchange}, but on behalf of a caller. A write carries its origin. */
    public <Q, R> Reply<RpcResponse<R>> forward(
            ServerAddress server, Method<Q, R> method, Q request, Duration timeout, Caller caller, boolean stripToken) {
        byte[] body = stripToken
                ? CallBodies.encodeWithoutToken(request, method.requestCodec())
                : CallBodies.encode(request, method.requestCodec());
        WriteOrigin origin = method.routing().options() == null ? caller.client() : WriteOrigin.UNKNOWN;
        return client.callFor(origin, server, method.name(), body, timeout)
                .map(response -> replies.read(method, response));
    }
}
