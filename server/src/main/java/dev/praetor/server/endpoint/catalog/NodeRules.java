package dev.praetor.server.endpoint.catalog;

import dev.praetor.protocol.RpcException;
import dev.praetor.server.endpoint.Uuids;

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
}
