package dev.praetor.gossip.swim;

import dev.praetor.base.reply.Reply;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The view of memberlist that its {@link Delegate} uses. Called only on the pool's thread, where callbacks also run and
 * replies complete.
 */
public interface Membership {

    /** Returns the local node. */
    Node self();

    /** Returns all nodes that have not been reaped, in any state and no particular order, including the local node. */
    List<Node> nodes();

    /** Returns the named node, or {@code null} if it is unknown. */
    @Nullable
    Node node(String name);

    /** Returns the number of nodes that are neither dead nor left, including the local node. */
    int aliveNodes();

    /**
     * Performs a join push/pull with each address in turn.
     *
     * @param addresses addresses of the form {@code [name/]host[:port]}
     */
    void join(List<String> addresses, Consumer<JoinResult> done);

    /**
     * Broadcasts that the local node is leaving, and completes when the broadcast has finished. On timeout it fails
     * with {@code timeout waiting for leave broadcast}, but the node has still left.
     */
    Reply<Void> leave();

    /** Rejoins after a {@link #leave} has completed. */
    void rejoin();

    /**
     * Broadcasts the current {@link Delegate#meta}, and completes when the broadcast has finished. On timeout it fails
     * with {@code timeout waiting for update broadcast}, but the broadcast continues.
     */
    Reply<Void> updateMeta();

    /** Sends a {@code user} message in one best-effort packet, which may also carry piggybacked broadcasts. */
    void send(String member, InetSocketAddress address, byte[] message);

    /** Returns Lifeguard's local health score, where 0 is healthy. */
    int healthScore();
}
