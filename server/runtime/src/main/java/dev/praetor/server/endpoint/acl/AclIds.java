package dev.praetor.server.endpoint.acl;

import dev.praetor.protocol.RpcException;
import dev.praetor.server.endpoint.Uuids;

/** Validates the IDs of ACL objects. */
final class AclIds {

    private static final int LENGTH = 36;

    private AclIds() {}

    /**
     * Validates an ID before a lookup.
     *
     * @param kind the object kind, for the error message
     * @throws RpcException with Consul's message if the ID is invalid
     */
    static void require(String id, String kind) {
        if (id.length() != LENGTH) {
            throw new RpcException(
                    "failed acl " + kind + " lookup: index error: UUID must be " + LENGTH + " characters");
        }
        String error = Uuids.validationError(id);
        if (error != null) {
            throw new RpcException("failed acl " + kind + " lookup: index error: Invalid UUID: " + error);
        }
    }
}
