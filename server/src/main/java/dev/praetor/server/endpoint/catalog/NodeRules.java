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
     * Keeps the node of cluster-owned instances from becoming an ordinary one. An agent registers its node, with an ID,
     * before it removes the services that it does not know.
     */
    public static void requireNameAllowed(String node, String id, String address, BooleanSupplier agentlessReserved) {
        if (Agentless.isNode(node)
                && (!id.isEmpty() || !address.equals(Agentless.ADDRESS))
                && agentlessReserved.getAsBoolean()) {
            throw new RpcException(Agentless.RESERVED_NAME);
        }
    }

    /** The leader removes a node that has {@code serfHealth} but no agent, and with it every service on that node. */
    public static void requireCheckAllowed(String node, String checkId, BooleanSupplier agentlessReserved) {
        if (Agentless.isNode(node)
                && Names.same(checkId, HealthCheck.SERF_HEALTH)
                && agentlessReserved.getAsBoolean()) {
            throw new RpcException("Check ID " + GoQuote.quote(checkId) + " is not allowed on the node "
                    + Agentless.NODE + ", which has no agent");
        }
    }
}
