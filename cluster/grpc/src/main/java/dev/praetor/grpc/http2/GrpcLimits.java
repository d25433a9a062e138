package dev.praetor.grpc.http2;

import dev.praetor.base.memory.HeapShare;
import java.time.Duration;

/**
 * The limits of one {@link GrpcPort}.
 *
 * @param stallTimeout how long a request may stay incomplete, or a response unread, before the call is reset
 * @param pingAfter a client that has sent nothing for this long is pinged. Client agents send a ping every 30 s while
 *     they have a call open
 * @param pingTimeout how long the client has to acknowledge that ping before its connection is closed
 * @param preface how long a new connection has to send the HTTP/2 preface
 * @param connectionsPerClient connections from one address; zero for no limit
 * @param memory bytes that all connections together may hold; the connections from one address may hold half of it
 */
public record GrpcLimits(
        Duration stallTimeout,
        Duration pingAfter,
        Duration pingTimeout,
        Duration preface,
        int connectionsPerClient,
        long memory) {

    /** The limits of the server port, which counts the connections of each address itself. */
    public static final GrpcLimits DEFAULT = new GrpcLimits(
            Duration.ofSeconds(30),
            Duration.ofSeconds(60),
            Duration.ofSeconds(60),
            Duration.ofSeconds(10),
            0,
            HeapShare.GRPC_SERVER_PORT.bytes());

    /** Returns a copy with different timeouts for established connections. */
    public GrpcLimits withTimeouts(Duration newStallTimeout, Duration newPingAfter, Duration newPingTimeout) {
        return new GrpcLimits(newStallTimeout, newPingAfter, newPingTimeout, preface, connectionsPerClient, memory);
    }

    /** Returns a copy with a different preface deadline. */
    public GrpcLimits withPreface(Duration deadline) {
        return new GrpcLimits(stallTimeout, pingAfter, pingTimeout, deadline, connectionsPerClient, memory);
    }

    /** Returns a copy with a different per-address connection limit. */
    public GrpcLimits withConnectionsPerClient(int connections) {
        return new GrpcLimits(stallTimeout, pingAfter, pingTimeout, preface, connections, memory);
    }

    /** Returns a copy with a different memory limit, in bytes. */
    public GrpcLimits withMemory(long bytes) {
        return new GrpcLimits(stallTimeout, pingAfter, pingTimeout, preface, connectionsPerClient, bytes);
    }
}
