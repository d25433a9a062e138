package dev.praetor.server.endpoint.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.protocol.auth.Permissions;

/** The permissions required for KV operations. */
public final class KeyPermissions {

    private KeyPermissions() {}

    /**
     * Authorizes an operation that changes a key or whose outcome reveals one. Plain reads are filtered afterwards
     * instead.
     *
     * @param operation a KV or transaction verb, such as {@code cas}
     * @throws dev.praetor.protocol.RpcException if access is denied
     */
    public static void requireChange(Permissions permissions, String operation, Bytes key) {
        switch (operation) {
            case "get", "get-tree", "get-or-empty" -> {}
            case "check-session", "check-index" -> permissions.require(Access.READ, key);
            case "delete-tree" -> {
                if (!permissions.authorizer().allowsKeyTree(key.array())) {
                    throw permissions.denied(Resource.KEY, Access.WRITE, key.toString());
                }
            }
            default -> permissions.require(Access.WRITE, key);
        }
    }
}
