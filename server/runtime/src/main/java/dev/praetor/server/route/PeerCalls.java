package dev.praetor.server.route;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.request.ServerClaim;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.delivery.PeerClient;
import dev.praetor.server.cluster.ServerLinks;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Calls the servers of this datacenter by node ID, and confirms that a request came from one. Thread-safe.
 *
 * <p>Client agents also reach the server port, and a cluster may run without TLS and ACLs, so neither a connection nor a
 * token proves that a caller is a server. Such a request therefore carries a {@link ServerClaim}. The receiver sends the
 * claim back to the address that it already knows for the sender, never to one from the request. The sender confirms it
 * only if it {@linkplain ServerClaim#matches matches} a claim of its own.
 */
public final class PeerCalls {

    private final Consensus consensus;
    private final @Nullable ServerLinks links;
    private final @Nullable PeerClient client;

    /** A standalone server has no {@code links}. */
    public PeerCalls(Consensus consensus, @Nullable ServerLinks links) {
        this.consensus = consensus;
        this.links = links;
        this.client = links == null ? null : new PeerClient(links.calls());
    }

    /** Sends an RPC without retrying. Fails if the server's address is unknown. */
    public <Q, R> Reply<R> call(String id, Method<Q, R> method, Q request, Duration timeout) {
        ServerAddress address = links == null ? null : links.servers().server(id);
        return client == null || address == null
                ? Reply.failed(new RpcException("server address is unknown"))
                : client.call(address, method, request, timeout);
    }

    /** Returns whether the claim's sender is a Raft peer and confirms it. Fails if that peer does not respond. */
    public <C extends ServerClaim> Reply<Boolean> confirm(Method<C, Boolean> method, C claim, Duration timeout) {
        return isPeer(claim.sender()) ? call(claim.sender(), method, claim, timeout) : Reply.of(false);
    }

    /** Right after a snapshot is installed, Raft may know its leader but no members. */
    private boolean isPeer(String id) {
        return (!id.isEmpty() && id.equals(consensus.leadership().leaderId()))
                || consensus.members().stream().anyMatch(member -> member.id().equals(id));
    }
}
