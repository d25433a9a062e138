package dev.praetor.server.endpoint;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.central.CentralConfig;
import dev.praetor.model.central.ProxyCode;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.ProxyCodePermission;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.table.StateReader;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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

    /**
     * Allows the code in a proxy's settings. Agents merge central configuration into the proxies that they sync, and
     * use the service's token. So code that the config entries give this service anyway needs no permission.
     *
     * @param replaced the stored instance, if the write may keep its code; otherwise {@code null}
     */
    public void requireProxyCode(NodeService service, @Nullable NodeService replaced) {
        ProxyCodePermission.require(permissions, () -> {
            List<ProxyCode> code = ProxyCode.in(service.proxy()).toList();
            if (code.isEmpty()) {
                return Stream.empty();
            }
            Set<ProxyCode> approved = new HashSet<>();
            if (CentralConfig.appliesTo(service.kind())) {
                ProxyCode.in(CentralConfig.resolve(ConfigTables.lookup(state), CentralConfig.request(service)))
                        .forEach(approved::add);
            }
            if (replaced != null && hasSameIdentity(service, replaced)) {
                ProxyCode.in(replaced.proxy()).forEach(approved::add);
            }
            return code.stream().filter(each -> !approved.contains(each));
        });
    }

    private static boolean hasSameIdentity(NodeService one, NodeService other) {
        return one.kind().equals(other.kind())
                && one.service().equals(other.service())
                && one.proxy().destinationServiceName().equals(other.proxy().destinationServiceName());
    }

    /** Whether a request's permission depends on the code that is stored, even if it covers the whole catalog. */
    static boolean dependsOnStoredCode(Permissions permissions, Object request) {
        return request instanceof RegisterRequest registration
                && registration.service() != null
                && !ProxyCodePermission.isGranted(permissions)
                && ProxyCode.in(registration.service().proxy()).findAny().isPresent();
    }

    /**
     * Requires write permission on a name and on its stored spelling. Lookups ignore case, so registering {@code DB}
     * adds an instance to {@code db}.
     */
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
