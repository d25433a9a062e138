package dev.praetor.server.join;

import dev.praetor.consensus.Leadership;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.join.JoinTables;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.TableVersion;
import org.jspecify.annotations.Nullable;

/**
 * Decides from one server's state whether a certificate belongs to a removed or replaced node. The state may be
 * arbitrarily old, so an unknown node is revoked only if the state is known to be newer than its enrollment. Otherwise a
 * lagging follower would reject the leader that it needs to catch up. Immutable.
 */
public final class Revocations {
    private final TableVersion<EnrolledNode> nodes;
    private final boolean initialized;
    private final long index;
    private final boolean leading;

    /** The name of the leader that this server follows, if known. */
    private final @Nullable String leader;

    /** @param self this server's node name */
    public Revocations(String self, Leadership leadership, StateSnapshot state) {
        this.nodes = state.table(JoinTables.NODES);
        this.initialized = JoinTables.authority(state) != null;
        // A removal changes the table, and a restore or recovery raises the floor. The state's own index would prove
        // nothing on a server that was restored from an old copy and has written on its own since.
        this.index = Math.max(nodes.lastChange(), state.floor());
        this.leading = leadership.leading();
        Node node = leadership.leaderId().isEmpty() ? null : CatalogReads.nodeById(state, leadership.leaderId());
        this.leader = node == null || Names.same(node.node(), self) ? null : node.node();
    }

    public boolean isRevoked(NodeClaim claim) {
        EnrolledNode node = nodes.rows().get(JoinTables.nodeKey(claim.name()));
        if (!initialized || (node != null && node.id().equals(claim.id()))) {
            return false;
        }
        if (claim.index().isPresent()) {
            return claim.index().getAsLong() <= index;
        }
        // Without an index, a follower that lags may wrongly reject a new node. That ends when it catches up, which it
        // can, because it never rejects its leader.
        return leading || (leader != null && !Names.same(leader, claim.name()));
    }
}
