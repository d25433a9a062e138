package dev.praetor.server.endpoint.catalog;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.StoredPermissions;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.table.StateReader;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes catalog changes. Nodes and node checks require {@code node} permission; services and their checks require
 * {@code service} permission. Both the new object and the one it replaces are checked.
 */
final class CatalogPermissions {

    private CatalogPermissions() {}

    /**
     * Authorizes a registration that {@link CatalogRegister} has normalized.
     *
     * @throws RpcException if any part is denied or refers to an unknown service
     */
    static void require(Permissions permissions, RegisterRequest request, StateReader state) {
        StoredPermissions stored = new StoredPermissions(permissions, state);
        NodeService service = request.service();
        if (service != null) {
            stored.requireServiceNames(service);
        }
        if (changesNode(request, CatalogReads.node(state, request.node()))) {
            stored.requireNodeWrite(request.node(), request.id());
        }
        if (service != null) {
            ServiceInstance replaced = CatalogReads.service(state, request.node(), service.id());
            if (replaced != null
                    && !permissions.allows(
                            Resource.SERVICE, Access.WRITE, replaced.service().service())) {
                throw new RpcException(ErrorCode.PERMISSION_DENIED, "Permission denied");
            }
            // Consul's agents repeat the service with every check update. Denying code that is already stored would
            // freeze the health of a proxy that was registered before the permission was required.
            stored.requireProxyCode(service, replaced == null ? null : replaced.service());
        }
        if (request.checks() != null) {
            for (HealthCheck check : request.checks()) {
                requireOwner(stored, request, check);
                stored.requireCheck(request.node(), check.checkId());
            }
        }
    }

    /** Requires permission on the node or service that a check will belong to. */
    private static void requireOwner(StoredPermissions stored, RegisterRequest request, HealthCheck check) {
        if (check.serviceId().isEmpty()) {
            stored.requireOnNode(Resource.NODE, Access.WRITE, request.node());
            return;
        }
        if (request.service() != null && request.service().id().equals(check.serviceId())) {
            return;
        }
        ServiceInstance service = CatalogReads.service(stored.state(), request.node(), check.serviceId());
        if (service == null) {
            throw new RpcException(
                    "Unknown service ID '" + check.serviceId() + "' for check ID '" + check.checkId() + "'");
        }
        stored.permissions()
                .require(Resource.SERVICE, Access.WRITE, service.service().service());
    }

    private static boolean changesNode(RegisterRequest request, @Nullable Node node) {
        if (node == null) {
            return true;
        }
        return !request.skipNodeUpdate()
                && !(request.id().equals(node.id())
                        && request.address().equals(node.address())
                        && request.datacenter().equals(node.datacenter())
                        && Objects.equals(request.taggedAddresses(), node.taggedAddresses())
                        && Objects.equals(request.nodeMeta(), node.meta())
                        && Objects.equals(request.locality(), node.locality()));
    }

    /**
     * Authorizes a deregistration. Write access to a node allows removing everything on it, so that an agent can clean
     * up services whose tokens were deleted.
     *
     * @throws RpcException if access is denied, or the object does not exist and its owner is therefore unknown
     */
    static void require(Permissions permissions, DeregisterRequest request, StateReader state) {
        StoredPermissions stored = new StoredPermissions(permissions, state);
        if (stored.allowsNodeWrite(request.node())) {
            return;
        }
        if (!request.serviceId().isEmpty()) {
            ServiceInstance service = CatalogReads.service(state, request.node(), request.serviceId());
            if (service == null) {
                throw new RpcException("Unknown service ID '" + request.serviceId() + "'");
            }
            permissions.require(
                    Resource.SERVICE, Access.WRITE, service.service().service());
            return;
        }
        if (!request.checkId().isEmpty()) {
            HealthCheck check = CatalogReads.check(state, request.node(), request.checkId());
            if (check == null) {
                throw new RpcException(ErrorCode.CHECK_ALREADY_REMOVED, "Unknown check ID '" + request.checkId() + "'");
            }
            if (!check.serviceId().isEmpty()) {
                permissions.require(Resource.SERVICE, Access.WRITE, stored.serviceOf(check));
                return;
            }
        }
        stored.requireOnNode(Resource.NODE, Access.WRITE, request.node());
    }
}
