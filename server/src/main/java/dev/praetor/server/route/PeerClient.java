package dev.praetor.server.route;

import dev.praetor.base.reply.Reply;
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
        this.client = client;
    }

    /** Sends an RPC without retrying. Fails like {@link CallClient#call}, or if the response cannot be decoded. */
    public <Q, R> Reply<R> call(ServerAddress server, Method<Q, R> method, Q request, Duration timeout) {
        return exchange(server, method, request, timeout).map(RpcResponse::value);
    }

    /** Like {@link #call}, but also returns the response's shared encodings. */
    public <Q, R> Reply<RpcResponse<R>> exchange(
            ServerAddress server, Method<Q, R> method, Q request, Duration timeout) {
        return send(server, method, CallBodies.encode(request, method.requestCodec()), timeout);
    }

    /** Like {@link #exchange}, but strips the request's token. */
    public <Q, R> Reply<RpcResponse<R>> exchangeWithoutToken(
            ServerAddress server, Method<Q, R> method, Q request, Duration timeout) {
        return send(server, method, CallBodies.encodeWithoutToken(request, method.requestCodec()), timeout);
    }

    private <R> Reply<RpcResponse<R>> send(
            ServerAddress server, Method<?, R> method, byte[] request, Duration timeout) {
        return client.call(server, method.name(), request, timeout).map(body -> replies.read(method, body));
    }
}
