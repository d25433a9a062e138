package dev.praetor.grpc.http2;

import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.client.Dialer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Relays unary and server-streaming calls to other servers' ports, without decoding their messages. Thread-safe.
 *
 * <p>A server accepts few connections from one address, so copying each client's connection does not work for a fleet.
 * Instead, the calls of all clients share a few connections to each server.
 *
 * <p>Sharing must not let one slow client stall the others, or fill the heap. HTTP/2 has a flow control window for each
 * stream and one for the connection. The relay refills the connection's window as soon as data arrives, but a stream's
 * window only after the data has been written to its client. So a call holds at most one window of 64 KiB, and the
 * server waits for a slow client as if they were connected directly. The {@link GrpcPort} that received the call
 * charges that data to its memory limit, and resets a call whose client has stopped reading.
 */
public final class GrpcRelay {

    private final Dialer dialer;
    private final Consumer<ServerAddress> unreachable;
    private final int streamsPerConnection;
    private final Map<ServerAddress, RelayPool> pools = new ConcurrentHashMap<>();

    /** @param unreachable is told when connecting to a server fails */
    public GrpcRelay(Dialer dialer, Consumer<ServerAddress> unreachable) {
        this(dialer, unreachable, RelayPool.MAX_STREAMS);
    }

    GrpcRelay(Dialer dialer, Consumer<ServerAddress> unreachable, int streamsPerConnection) {
        this.dialer = dialer;
        this.unreachable = unreachable;
        this.streamsPerConnection = streamsPerConnection;
    }

    /** Sends a request with its path and metadata to a server, and passes the response on. Never retries. */
    public void relay(ServerAddress server, Request request, Responder responder) {
        RelayPool pool = pools.computeIfAbsent(
                server, _ -> new RelayPool(dialer, server, streamsPerConnection, () -> unreachable.accept(server)));
        new RelayedCall(pool, request, responder).start();
    }
}
