package dev.praetor.migration.standby;

import dev.praetor.base.Bytes;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.operator.RaftServer;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.snapshot.SnapshotRequest;
import dev.praetor.model.snapshot.SnapshotRequestBuilder;
import dev.praetor.model.txn.TxnKVOp;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.OperatorMethods;
import dev.praetor.protocol.TxnMethods;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.SnapshotExchange;
import dev.praetor.rpc.delivery.PeerClient;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.members.ServerMember;
import dev.praetor.server.snapshot.SnapshotMessages;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** The Consul servers of this datacenter. Calls block, and a failed one is not repeated. Thread-safe. */
public final class ConsulServers {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final String datacenter;
    private final Pool lan;
    private final ServerLinks links;
    private final PeerClient client;

    ConsulServers(String datacenter, Pool lan, ServerLinks links) {
        this.datacenter = datacenter;
        this.lan = lan;
        this.links = links;
        this.client = new PeerClient(links.calls());
    }

    /** Returns the servers in the LAN pool, including those that have failed or left. */
    public List<ServerMember> members() {
        return lan.members().stream()
                .filter(member -> !PraetorTag.isSet(member))
                .map(ServerMember::of)
                .filter(Objects::nonNull)
                .filter(server -> server.datacenter().equals(datacenter))
                .toList();
    }

    public <Q, R> R call(ServerAddress server, Method<Q, R> method, Q request) throws IOException {
        return Replies.await(client.call(server, method, request, TIMEOUT));
    }

    /** Like {@link #call}, but an error names the method and the server. The server's own error is its cause. */
    public <Q, R> R query(ServerAddress server, Method<Q, R> method, Q request) throws IOException {
        try {
            return call(server, method, request);
        } catch (IOException failure) {
            throw new IOException(
                    method.name() + " failed on " + server.nodeName() + ": " + failure.getMessage(), failure);
        }
    }

    /** Returns the Raft peers: the server's own list if {@code options} allows stale reads, or else the leader's. */
    public List<RaftServer> peers(ServerAddress server, QueryOptions options) throws IOException {
        var request = new DCSpecificRequest(datacenter, null, QuerySourceCodec.ZERO, "", options);
        return Objects.requireNonNullElse(
                query(server, OperatorMethods.RAFT_GET_CONFIGURATION, request).servers(), List.of());
    }

    /** Like {@link #snapshot}, but first adds an entry to Consul's log if the server needs one. Consul must have a leader. */
    public Download snapshotWhileLeading(ServerAddress server, String token) throws IOException {
        // Consul logs even a transaction that only checks a key. Its result does not matter.
        TxnKVOp check = new TxnKVOp(
                "check-not-exists",
                new DirEntryBuilder().key(Bytes.of("praetor/migration")).build());
        TxnRequest harmless =
                new TxnRequest(datacenter, List.of(new TxnOp(check, null, null, null, null)), new WriteRequest(token));
        return SnapshotRetries.take(() -> snapshot(server, token), () -> query(server, TxnMethods.APPLY, harmless));
    }

    /** Requests a snapshot of the server's own state, and returns once the server has taken it. */
    public Download snapshot(ServerAddress server, String token) throws IOException {
        SnapshotRequest request = new SnapshotRequestBuilder()
                .datacenter(datacenter)
                .token(token)
                .allowStale(true)
                .build();
        SnapshotExchange exchange;
        try {
            exchange = links.snapshots().open(server);
        } catch (CallFailedException unreachable) {
            throw new IOException(unreachable.getMessage(), unreachable);
        }
        try {
            SnapshotMessages.writeRequest(exchange, request, SnapshotRequest.SAVE);
            // No half-close: the server would not read the end of the stream, and unread bytes reset the connection.
            exchange.output().flush();
            return new Download(SnapshotMessages.readResponse(exchange).index(), exchange);
        } catch (IOException | RuntimeException failure) {
            exchange.close();
            throw new IOException(failure.getMessage(), failure);
        }
    }
}
