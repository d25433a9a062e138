package dev.praetor.server.endpoint.catalog;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.endpoint.Uuids;
import dev.praetor.state.table.Names;
import java.util.function.BooleanSupplier;

/** Stateless node validation, with the messages of Consul's UUID parser (verified against 1.21.4). */
public final class NodeRules {

    private NodeRules() {}

    /** Rejects a node that has no name or whose ID is not a UUID. */
    public static void requireValid(String node, String id) {
        if (node.isEmpty()) {
            throw new RpcException("Must provide node");
        }
        if (!id.isEmpty()) {
            String error = Uuids.validationError(id);
            if (error != null) {
                throw new RpcException("Bad node ID: " + error);
            }
        }
    }

    /**
     * Keeps the node of cluster-owned instances from becoming an ordinary one. An agent with that name would deregister
     * all of the node's services, because it does not know them. It first registers the node with its ID, so that step
     * is rejected.
     */
    public static void requireNameAllowed(String node, String id, String address, BooleanSupplier agentlessReserved) {
        if (Agentless.isNode(node)
                && (!id.isEmpty() || !address.equals(Agentless.ADDRESS))
                && agentlessReserved.getAsBoolean()) {
            throw new RpcException(Agentless.RESERVED_NAME);
        }
    }

    /**
     * Rejects a {@code serfHealth} check on the node {@code agentless}. The leader would take the node for a departed
     * agent, and remove it with all its services.
     */
    public static void requireCheckAllowed(String node, String checkId, BooleanSupplier agentlessReserved) {
        if (Agentless.isNode(node)
                && Names.same(checkId, HealthCheck.SERF_HEALTH)
                && agentlessReserved.getAsBoolean()) {
            throw new RpcException("Check ID " + GoQuote.quote(checkId) + " is not allowed on the node "
                    + Agentless.NODE + ", which has no agent");
        }
    }
}
