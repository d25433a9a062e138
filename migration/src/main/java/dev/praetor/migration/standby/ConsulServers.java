package dev.praetor.migration.standby;

import dev.praetor.gossip.Pool;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.model.snapshot.SnapshotRequest;
import dev.praetor.model.snapshot.SnapshotRequestBuilder;
import dev.praetor.protocol.Method;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.SnapshotExchange;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.members.ServerMember;
import dev.praetor.server.route.PeerClient;
import dev.praetor.server.snapshot.SnapshotMessages;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** The Consul servers of this datacenter. Calls block and are never retried. Thread-safe. */
public final class ConsulServers {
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

    public <Q, R> R call(ServerAddress server, Method<Q, R> method, Q request, Duration timeout) throws IOException {
        return Replies.await(client.call(server, method, request, timeout));
    }

    /** Requests a snapshot, and returns once the server has taken it. */
    public Download snapshot(ServerAddress server, String token, boolean stale) throws IOException {
        SnapshotRequest request = new SnapshotRequestBuilder()
                .datacenter(datacenter)
                .token(token)
                .allowStale(stale)
                .build();
        SnapshotExchange exchange;
        try {
            exchange = links.snapshots().open(server);
        } catch (CallFailedException unreachable) {
            throw new IOException(unreachable.getMessage(), unreachable);
        }
        try {
            SnapshotMessages.writeRequest(exchange, request, SnapshotRequest.SAVE);
            if (stale) {
                // Only a server that forwards the request reads to its end. Unread bytes would reset the connection.
                exchange.output().flush();
            } else {
                exchange.output().close();
            }
            return new Download(SnapshotMessages.readResponse(exchange).index(), exchange);
        } catch (IOException | RuntimeException failure) {
            exchange.close();
            throw new IOException(failure.getMessage(), failure);
        }
    }
}
