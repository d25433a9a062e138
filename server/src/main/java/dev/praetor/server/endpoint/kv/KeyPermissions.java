package dev.praetor.server.endpoint.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.server.auth.Permissions;

/** The permissions required for KV operations. */
public final class KeyPermissions {

    private KeyPermissions() {}

    /**
     * Authorizes an operation that changes a key or whose outcome reveals one. Plain reads are filtered afterwards
     * instead.
     *
     * @param operation a KV or transaction verb, such as {@code cas}
     * @throws dev.praetor.server.route.RpcException if access is denied
     */
    public static void requireChange(Permissions rights, String operation, Bytes key) {
        switch (operation) {
            case "get", "get-tree", "get-or-empty" -> {}
            case "check-session", "check-index" -> rights.require(Access.READ, key);
            case "delete-tree" -> {
                if (!rights.authorizer().allowsKeyTree(key.array())) {
                    throw rights.refusal(Resource.KEY, Access.WRITE, key.toString());
                }
            }
            default -> rights.require(Access.WRITE, key);
        }
    }
}
