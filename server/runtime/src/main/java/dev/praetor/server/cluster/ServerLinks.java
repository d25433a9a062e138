package dev.praetor.server.cluster;

import dev.praetor.consensus.jraft.rpc.RaftTransport;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.SnapshotExchange;
import java.net.InetAddress;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A server's connections to the other servers in its datacenter. Thread-safe.
 *
 * @param calls sends RPCs to their server ports
 * @param snapshots opens snapshot connections to their server ports
 * @param servers resolves their addresses
 * @param raft the Raft transport; {@code null} for a server with an in-memory log, which has no peers
 * @param handshakeBacklog whether this server's port is too busy with TLS handshakes to admit every client
 */
public record ServerLinks(
        CallClient calls,
        SnapshotDialer snapshots,
        Directory servers,
        @Nullable RaftTransport raft,
        BooleanSupplier handshakeBacklog) {

    /** Creates links for a server that performs no handshakes. */
    public ServerLinks(CallClient calls, SnapshotDialer snapshots, Directory servers, @Nullable RaftTransport raft) {
        this(calls, snapshots, servers, raft, () -> false);
    }

    /** Resolves server addresses. */
    @FunctionalInterface
    public interface Directory {

        /** Returns the server with the given node ID, or {@code null} if it is unknown. */
        @Nullable
        ServerAddress server(String nodeId);

        /** Returns why a server must not take part in Raft, or an empty string. Called for every Raft message. */
        default String rejection(String nodeId) {
            return "";
        }

        /** Returns whether a known server has this address. */
        default boolean hasServerAt(InetAddress address) {
            return false;
        }
    }

    /** Opens snapshot connections. */
    @FunctionalInterface
    public interface SnapshotDialer {

        /**
         * Opens a connection. Blocks.
         *
         * @throws CallFailedException if connecting fails, in which case nothing was sent
         */
        SnapshotExchange open(ServerAddress server) throws CallFailedException;
    }

    /** Returns a Raft peer's {@code ip:port}, or an empty string if it is unknown. */
    public String address(String nodeId) {
        ServerAddress server = servers.server(nodeId);
        return server == null ? "" : server.hostAndPort();
    }
}
