package dev.praetor.agent;

import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.agent.xds.AgentMesh;
import dev.praetor.consensus.Consensus;
import dev.praetor.grpc.Method;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.peering.PeerPort;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.snapshot.SnapshotService;
import org.jspecify.annotations.Nullable;

/**
 * Handles an agent's RPCs, with either an in-process server or remote servers. The agent starts it after opening the
 * gossip pools and closes it before them.
 */
interface Core extends AutoCloseable {

    /** Returns the RPC router. Thread-safe. */
    Router router();

    /** Returns the router for the catalog reads of DNS. Thread-safe. */
    default Router dnsRouter() {
        return router();
    }

    /** Returns whether DNS uses its last known results, because no server responds. Thread-safe. */
    default boolean isDnsInOutage() {
        return false;
    }

    /** Returns the service that saves and restores snapshots. Thread-safe. */
    SnapshotService snapshots();

    /** Returns the token resolver used when ACLs are enabled. Thread-safe. */
    LocalPermissions permissions();

    /**
     * Returns the methods served on the gRPC ports.
     *
     * @param dns handles DNS queries
     */
    Methods publicMethods(Method dns, AgentMesh mesh);

    /** Returns what the gRPC TLS port serves to peers, or null on a client agent. */
    default @Nullable PeerPort peerPort() {
        return null;
    }

    /** Returns the migration from Consul, or null if none is configured. */
    default @Nullable MigrationModule migration() {
        return null;
    }

    /** Returns this agent's Raft instance, or {@code null} if it has none. */
    @Nullable
    Consensus consensus();

    /** Stops without leaving the cluster. Blocks until files and ports are closed. Idempotent. */
    @Override
    void close();
}
