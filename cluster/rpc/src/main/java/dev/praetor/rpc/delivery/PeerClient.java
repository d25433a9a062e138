package dev.praetor.rpc.delivery;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.Method;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.ServerAddress;
import java.time.Duration;

/** Sends RPCs to a specific server, whether or not it is the leader. Thread-safe. */
public final class PeerClient {

    private final CallClient client;

    public PeerClient(CallClient client) {
        this.client = new NamedPortsFallback(client);
    }

    /** Sends an RPC without retrying. Fails like {@link CallClient#call}, or if the response cannot be decoded. */
    public <Q, R> Reply<R> call(ServerAddress server, Method<Q, R> method, Q request, Duration timeout) {
        return client.call(server, method.name(), CallBodies.encode(request, method.requestCodec()), timeout)
                .map(response -> CallBodies.decode(response, method.replyCodec()));
    }
}
