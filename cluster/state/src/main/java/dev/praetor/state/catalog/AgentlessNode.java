package dev.praetor.state.catalog;

import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.state.table.StateReader;

/** Distinguishes the node {@code agentless} of cluster-owned instances from an ordinary node with that name. */
public final class AgentlessNode {

    private AgentlessNode() {}

    /** Whether an agent or a catalog registration holds the name. */
    public static boolean isTaken(StateReader state) {
        Node node = CatalogReads.node(state, Agentless.NODE);
        return node != null
                && (!node.id().isEmpty()
                        || !node.address().equals(Agentless.ADDRESS)
                        || CatalogReads.check(state, Agentless.NODE, HealthCheck.SERF_HEALTH) != null);
    }

    /** Whether a name refers to the node of cluster-owned instances. */
    public static boolean matches(StateReader state, String name) {
        return Agentless.isNode(name) && !isTaken(state);
    }
}
