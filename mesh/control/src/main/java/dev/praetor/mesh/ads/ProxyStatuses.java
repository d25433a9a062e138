package dev.praetor.mesh.ads;

import dev.praetor.mesh.source.Registration;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.connect.ProxyStatus;
import dev.praetor.protocol.auth.Permissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Builds the proxy list of an agent. */
public final class ProxyStatuses {

    private ProxyStatuses() {}

    /**
     * Lists the streams and the local proxies without one, in order of service, node and ID.
     *
     * @param connected the open streams, and those that were denied
     * @param local the proxies that are registered with this agent
     */
    public static List<ProxyStatus> visible(
            String ownNode, List<ProxyStatus> connected, Collection<NodeService> local, Permissions permissions) {
        List<ProxyStatus> all = new ArrayList<>(connected);
        Set<String> connectedIds = all.stream()
                .filter(status -> status.node().equalsIgnoreCase(ownNode))
                .map(ProxyStatus::proxyId)
                .collect(Collectors.toSet());
        for (NodeService proxy : local) {
            if (!connectedIds.contains(proxy.id())) {
                String service = Registration.identityOf(proxy);
                all.add(new ProxyStatus(
                        ownNode, proxy.id(), service, ProxyStatus.DISCONNECTED, List.of(), "", "", null, null));
            }
        }
        return all.stream()
                .filter(status -> isVisible(status, permissions))
                .sorted(Comparator.comparing(ProxyStatus::service)
                        .thenComparing(ProxyStatus::node)
                        .thenComparing(ProxyStatus::proxyId))
                .toList();
    }

    /** The stream of an unregistered proxy could belong to any service. */
    private static boolean isVisible(ProxyStatus status, Permissions permissions) {
        return permissions.allows(Resource.NODE, Access.READ, status.node())
                && (status.service().isEmpty()
                        ? permissions.authorizer().allowsAll(Resource.SERVICE, Access.READ)
                        : permissions.allows(Resource.SERVICE, Access.READ, status.service()));
    }
}
