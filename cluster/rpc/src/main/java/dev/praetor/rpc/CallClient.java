package dev.praetor.rpc;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.history.WriteOrigin;
import java.time.Duration;

/** Makes RPCs to other servers. Thread-safe and non-blocking. */
public interface CallClient extends AutoCloseable {

    /**
     * Makes one call on an idle or new stream of a pooled connection.
     *
     * @param body the argument, exactly one msgpack value
     * @param timeout the time allowed for the response, starting now
     * @return the response, exactly one msgpack value. Fails with {@link RemoteException} if the server returns an
     *     error, or with {@link CallFailedException} if there is no response. A large response may wait for memory, and
     *     fails with {@link dev.praetor.base.memory.MemoryLimitException} if it gets none; the server has then executed the
     *     call. Canceling closes the stream, which ends a blocking query on the server
     */
    Reply<byte[]> call(ServerAddress server, String method, byte[] body, Duration timeout);

    /**
     * Like {@link #call}, but tells the server which client the call is made for. Consul ignores that.
     *
     * @param client the origin of a write, or {@link WriteOrigin#UNKNOWN}
     */
    default Reply<byte[]> callFor(
            WriteOrigin client, ServerAddress server, String method, byte[] body, Duration timeout) {
        return call(server, method, body, timeout);
    }

    /** Makes later calls to a server use a new connection, even if one is being set up. Calls in flight keep the old one. */
    default void disconnect(ServerAddress server) {}

    /** Closes all connections and fails the calls in flight. Idempotent. */
    @Override
    void close();
}
