package dev.praetor.protocol.auth;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.central.ProxyCode;
import dev.praetor.protocol.RpcException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Requires {@code mesh:write} for settings that can run code in Envoy, on every host of a service. */
public final class ProxyCodePermission {

    private ProxyCodePermission() {}

    public static boolean isGranted(Permissions permissions) {
        return permissions.allows(Resource.MESH, Access.WRITE, "");
    }

    /**
     * Checks the permission.
     *
     * @param code the code in a write; not evaluated if the token has the permission
     * @throws RpcException if there is any, and the token lacks the permission
     */
    public static void require(Permissions permissions, Supplier<Stream<ProxyCode>> code) {
        if (!isGranted(permissions)) {
            code.get().findFirst().ifPresent(setting -> {
                throw permissions.deniedBecause(Resource.MESH, Access.WRITE, setting + " can run code in Envoy");
            });
        }
    }
}
