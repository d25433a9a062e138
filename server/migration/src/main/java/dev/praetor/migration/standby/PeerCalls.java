package dev.praetor.migration.standby;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.history.WriteOrigin;
import dev.praetor.protocol.StatusMethods;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.ServerAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;

/**
 * Marks the status calls of Praetor's bootstrap and autopilot. Consul's servers call the same methods, possibly from
 * the same address, but must not learn about Praetor's Raft cluster. A server without the setting ignores the mark.
 * Both methods are public, so the mark grants nothing.
 */
record PeerCalls(CallClient client, String datacenter) implements CallClient {
    /** The msgpack of {@code {"Praetor": true}}. */
    private static final byte[] MARK = "\u0081\u00a7Praetor\u00c3".getBytes(StandardCharsets.ISO_8859_1);

    static boolean isMarked(String method, byte[] body) {
        return isRaftStatus(method) && Arrays.equals(body, MARK);
    }

    private static boolean isRaftStatus(String method) {
        return method.equals(StatusMethods.RAFT_STATS.name()) || method.equals(StatusMethods.PEERS.name());
    }

    @Override
    public Reply<byte[]> call(ServerAddress server, String method, byte[] body, Duration timeout) {
        return callFor(WriteOrigin.UNKNOWN, server, method, body, timeout);
    }

    @Override
    public Reply<byte[]> callFor(
            WriteOrigin origin, ServerAddress server, String method, byte[] body, Duration timeout) {
        boolean marked = isRaftStatus(method) && server.datacenter().equals(datacenter);
        return client.callFor(origin, server, method, marked ? MARK.clone() : body, timeout);
    }

    @Override
    public void close() {
        client.close();
    }
}
