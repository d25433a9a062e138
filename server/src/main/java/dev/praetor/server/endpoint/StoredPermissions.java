package dev.praetor.server.endpoint;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.table.StateReader;

/**
 * Checks permissions on the stored catalog rows that a request refers to. The catalog finds rows by ID and in any
 * letter case, while ACL rules match names exactly, so the name in a request does not say which row it touches.
 *
 * <p>Every method throws {@link RpcException} if the permission is missing.
 */
public record StoredPermissions(Permissions permissions, StateReader state) {

    private static final String CONNECT_PROXY = "connect-proxy";

    /** Whether a token may write every node and service, so that the stored rows do not matter. */
    public static boolean coverWholeCatalog(Permissions permissions) {
        return permissions.authorizer().allowsAll(Resource.NODE, Access.WRITE)
                && permissions.authorizer().allowsAll(Resource.SERVICE, Access.WRITE);
    }

    /** Requires a permission that is granted by node name, for both the given and the stored spelling. */
    public void requireOnNode(Resource resource, Access access, String name) {
        permissions.require(resource, access, name);
        Node stored = CatalogReads.node(state, name);
        if (stored != null) {
            requireOnStored(resource, access, stored.node());
        }
    }

    /** Whether the token may write a node, in both the given and the stored spelling. */
    public boolean allowsNodeWrite(String name) {
        if (!permissions.allows(Resource.NODE, Access.WRITE, name)) {
            return false;
        }
        Node stored = CatalogReads.node(state, name);
        return stored == null || permissions.allows(Resource.NODE, Access.WRITE, stored.node());
    }

    /** Allows setting a node. Another node with the same ID would be removed, with its services. */
    public void requireNodeWrite(String name, String id) {
        requireOnNode(Resource.NODE, Access.WRITE, name);
        Node renamed = CatalogReads.nodeById(state, id);
        if (renamed != null) {
            requireOnStored(Resource.NODE, Access.WRITE, renamed.node());
        }
    }

    /** Allows adding an instance to its service. A proxy also needs permission on its destination. */
    public void requireServiceNames(NodeService service) {
        requireServiceName(service.service());
        if (service.kind().equals(CONNECT_PROXY)) {
            requireServiceName(service.proxy().destinationServiceName());
        }
    }

    /** An instance of {@code DB} is returned to clients that look up {@code db}. */
    private void requireServiceName(String name) {
        permissions.require(Resource.SERVICE, Access.WRITE, name);
        requireOnStored(Resource.SERVICE, Access.WRITE, CatalogReads.serviceSpelling(state, name));
    }

    /** Allows changing the instance with an ID, if there is one. */
    public void requireInstance(String node, String id) {
        ServiceInstance stored = CatalogReads.service(state, node, id);
        if (stored != null) {
            requireOnStored(Resource.SERVICE, Access.WRITE, stored.service().service());
        }
    }

    /** Allows replacing or deleting the check with an ID, if there is one. */
    public void requireCheck(String node, String checkId) {
        HealthCheck stored = CatalogReads.check(state, node, checkId);
        if (stored == null) {
            return;
        }
        if (stored.serviceId().isEmpty()) {
            requireOnNode(Resource.NODE, Access.WRITE, node);
        } else {
            requireOnStored(Resource.SERVICE, Access.WRITE, serviceOf(stored));
        }
    }

    /** The service that a service check belongs to. The check's own copy of the name is outdated after a rename. */
    public String serviceOf(HealthCheck check) {
        ServiceInstance instance = CatalogReads.service(state, check.node(), check.serviceId());
        return instance == null ? check.serviceName() : instance.service().service();
    }

    /** Requires a permission on a name from the state. The error shows the name only if the token may read it. */
    public void requireOnStored(Resource resource, Access access, String name) {
        if (permissions.allows(resource, access, name)) {
            return;
        }
        if (permissions.allows(resource, Access.READ, name)) {
            throw permissions.denied(resource, access, name);
        }
        throw permissions.deniedOnHidden(resource, access);
    }
}
