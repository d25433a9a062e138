package dev.praetor.server.endpoint;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.candidate.CandidateBuilder;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.Coordinate;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.InstanceSet;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeInfo;
import dev.praetor.model.catalog.NodeInfoBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceList;
import dev.praetor.model.catalog.NodeServices;
import dev.praetor.model.catalog.ServiceName;
import dev.praetor.model.catalog.ServiceNode;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.report.InstanceReport;
import dev.praetor.model.session.Session;
import dev.praetor.server.watch.AclFilter;
import dev.praetor.state.candidate.ListFollowed;
import dev.praetor.state.config.HealthWithThresholds;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ACL filters for query results (semantics.md section B). A service row requires read access to both the service
 * and its node.
 */
public final class AclFilters {

    public static final AclFilter<List<DirEntry>> KEYS = rows(
            List.of(Resource.KEY),
            (permissions, entry) ->
                    permissions.allows(Resource.KEY, Access.READ, entry.key().array()));

    public static final AclFilter<ListFollowed.Version> FOLLOWED_KEYS = KEYS.within(
            ListFollowed.Version::entries,
            (version, entries) -> entries.size() == version.entries().size()
                    ? version
                    : new ListFollowed.Version(entries, version.candidate()));

    public static final AclFilter<List<Candidate>> CANDIDATES =
            new AclFilter<>(List.of(Resource.SERVICE, Resource.KEY), AclFilters::visibleCandidates);

    public static final AclFilter<List<InstanceReport>> CONFIG_REPORTS =
            rows(List.of(Resource.SERVICE, Resource.KEY), AclFilters::canReadReport);

    /** Also keeps a hidden report, redacted, if the caller may write a key that it covers and so can break its instance. */
    public static final AclFilter<List<InstanceReport>> REDACTED_CONFIG_REPORTS =
            new AclFilter<>(List.of(Resource.SERVICE, Resource.KEY), AclFilters::redactReports);

    public static final AclFilter<List<Session>> SESSIONS =
            rows(List.of(Resource.SESSION), (permissions, session) -> canRead(permissions, session));

    public static final AclFilter<@Nullable Session> SESSION = new AclFilter<>(
            List.of(Resource.SESSION),
            (permissions, session) -> session == null || canRead(permissions, session) ? session : null);

    public static final AclFilter<List<Node>> NODES =
            rows(List.of(Resource.NODE), (permissions, node) -> canReadNode(permissions, node.node()));

    public static final AclFilter<List<Coordinate>> COORDINATES =
            rows(List.of(Resource.NODE), (permissions, coordinate) -> canReadNode(permissions, coordinate.node()));

    private static final List<Resource> CATALOG = List.of(Resource.NODE, Resource.SERVICE);

    public static final AclFilter<List<ServiceNode>> INSTANCES = rows(
            CATALOG,
            (permissions, instance) -> instance.peerName().isEmpty()
                    ? canRead(permissions, instance.node(), instance.serviceName())
                    : canReadImported(permissions));

    public static final AclFilter<List<ServiceName>> NAMED_SERVICES =
            rows(List.of(Resource.SERVICE), (permissions, service) -> canReadService(permissions, service.name()));

    /** Service instances with their nodes and checks. */
    public static final AclFilter<List<CheckServiceNode>> HEALTHY_INSTANCES = rows(
            CATALOG,
            (permissions, instance) -> isImported(instance.node())
                    ? canReadImported(permissions)
                    : canRead(permissions, nodeOf(instance), serviceOf(instance)));

    public static final AclFilter<List<HealthCheck>> CHECKS =
            rows(CATALOG, (permissions, check) -> canRead(permissions, check.node(), check.serviceName()));

    /** Service names with their tags. */
    public static final AclFilter<Map<String, List<String>>> SERVICE_NAMES =
            new AclFilter<>(List.of(Resource.SERVICE), AclFilters::names);

    /** A node with its services by ID, or {@code null}. */
    public static final AclFilter<@Nullable NodeServices> NODE_SERVICES =
            new AclFilter<>(CATALOG, AclFilters::nodeServices);

    /** A node with a list of its services. */
    public static final AclFilter<NodeServiceList> NODE_SERVICE_LIST =
            new AclFilter<>(CATALOG, AclFilters::nodeServiceList);

    /** A node with its services and checks, or {@code null}. */
    public static final AclFilter<@Nullable NodeInfo> NODE = new AclFilter<>(CATALOG, AclFilters::node);

    /** Nodes with their services and checks. */
    public static final AclFilter<List<NodeInfo>> NODES_WITH_SERVICES = new AclFilter<>(CATALOG, AclFilters::nodes);

    public static final AclFilter<InstanceSet> INSTANCE_SET =
            HEALTHY_INSTANCES.within(InstanceSet::instances, InstanceSet::with);

    public static final AclFilter<HealthWithThresholds.Result> ALL_HEALTH =
            HEALTHY_INSTANCES.within(HealthWithThresholds.Result::instances, HealthWithThresholds.Result::with);

    private AclFilters() {}

    private static <E> AclFilter<List<E>> rows(List<Resource> resources, BiPredicate<Authorizer, E> isVisible) {
        return new AclFilter<>(
                resources, (permissions, rows) -> Filters.keep(rows, row -> isVisible.test(permissions, row)));
    }

    /** Returns whether a selection includes a key name, stored or not, to which the caller has some access. */
    public static boolean allowsSomeKey(Authorizer permissions, Access access, NameFilter keys) {
        byte[] first = permissions
                .allowedNames(Resource.KEY, access)
                .firstAllowed(keys.name().array());
        return first != null && keys.matches(Bytes.wrap(first));
    }

    private static List<Candidate> visibleCandidates(Authorizer permissions, List<Candidate> candidates) {
        List<Candidate> visible = candidates.stream()
                .filter(candidate -> canReadCandidate(permissions, candidate))
                .map(candidate -> visiblePart(permissions, candidate))
                .toList();
        return visible.equals(candidates) ? candidates : visible;
    }

    public static boolean canReadCandidate(Authorizer permissions, Candidate candidate) {
        return permissions.allows(Resource.KEY, Access.READ, candidate.prefix().array());
    }

    /** Returns a candidate without the message, keys and canaries that the caller cannot read. */
    public static Candidate visiblePart(Authorizer permissions, Candidate candidate) {
        return CandidateBuilder.from(candidate)
                .message(canReadCandidate(permissions, candidate) ? candidate.message() : "")
                .keys(Filters.keep(candidate.keys(), key -> permissions.allows(Resource.KEY, Access.READ, key.array())))
                .canaries(Filters.keep(
                        candidate.canaries(),
                        canary -> permissions.allows(Resource.SERVICE, Access.READ, canary.serviceName())))
                .build();
    }

    private static boolean canReadReport(Authorizer permissions, InstanceReport report) {
        return permissions.allows(Resource.SERVICE, Access.READ, report.serviceName())
                && permissions.allows(Resource.KEY, Access.READ, report.prefix());
    }

    /** Redacted reports come last, because their position among the others would reveal their names. */
    private static List<InstanceReport> redactReports(Authorizer permissions, List<InstanceReport> reports) {
        List<InstanceReport> visible = Filters.keep(reports, report -> canReadReport(permissions, report));
        if (visible.size() == reports.size()) {
            return reports;
        }
        Stream<InstanceReport> redacted = reports.stream()
                .filter(report -> !canReadReport(permissions, report)
                        && allowsSomeKey(permissions, Access.WRITE, new NameFilter(Bytes.of(report.prefix()), true)))
                .map(InstanceReport::redacted);
        return Stream.concat(visible.stream(), redacted).toList();
    }

    private static boolean canRead(Authorizer permissions, Session session) {
        return permissions.allows(Resource.SESSION, Access.READ, session.node());
    }

    private static boolean canReadNode(Authorizer permissions, String node) {
        return permissions.allows(Resource.NODE, Access.READ, node);
    }

    /** Node checks have an empty service name. */
    private static boolean canReadService(Authorizer permissions, String service) {
        return service.isEmpty() || permissions.allows(Resource.SERVICE, Access.READ, service);
    }

    private static boolean canRead(Authorizer permissions, String node, String service) {
        return canReadNode(permissions, node) && canReadService(permissions, service);
    }

    /** Rules name local nodes and services, so they do not apply to a peer's (semantics.md 11.10). */
    public static boolean canReadImported(Authorizer permissions) {
        return permissions.allowsAny(Resource.SERVICE, Access.WRITE)
                || (permissions.allowsAll(Resource.SERVICE, Access.READ)
                        && permissions.allowsAll(Resource.NODE, Access.READ));
    }

    /** Returns whether a service of this cluster, or of the given peer, is readable. */
    public static boolean canReadService(Authorizer permissions, String peer, String service) {
        return peer.isEmpty()
                ? permissions.allows(Resource.SERVICE, Access.READ, service)
                : canReadImported(permissions);
    }

    private static boolean isImported(@Nullable Node node) {
        return node != null && !node.peerName().isEmpty();
    }

    private static String nodeOf(CheckServiceNode instance) {
        return instance.node() == null ? "" : instance.node().node();
    }

    private static String serviceOf(CheckServiceNode instance) {
        return instance.service() == null ? "" : instance.service().service();
    }

    private static Map<String, List<String>> names(Authorizer permissions, Map<String, List<String>> services) {
        if (services.keySet().stream().allMatch(name -> canReadService(permissions, name))) {
            return services;
        }
        Map<String, List<String>> visible = new LinkedHashMap<>(services);
        visible.keySet().removeIf(name -> !canReadService(permissions, name));
        return visible;
    }

    private static @Nullable NodeServices nodeServices(Authorizer permissions, @Nullable NodeServices found) {
        if (found == null || found.node() == null) {
            return found;
        }
        if (isImported(found.node())) {
            return canReadImported(permissions) ? found : null;
        }
        if (!canReadNode(permissions, found.node().node())) {
            return null;
        }
        Map<String, NodeService> services = found.services();
        if (services == null
                || services.values().stream().allMatch(each -> canReadService(permissions, each.service()))) {
            return found;
        }
        Map<String, NodeService> visible = new LinkedHashMap<>(services);
        visible.values().removeIf(each -> !canReadService(permissions, each.service()));
        return new NodeServices(found.node(), visible);
    }

    @SuppressWarnings("ReferenceEquality") // an unfiltered list is the same instance
    private static NodeServiceList nodeServiceList(Authorizer permissions, NodeServiceList found) {
        if (found.node() == null) {
            return found;
        }
        if (isImported(found.node())) {
            return canReadImported(permissions) ? found : new NodeServiceList(null, null);
        }
        if (!canReadNode(permissions, found.node().node())) {
            return new NodeServiceList(null, null);
        }
        List<NodeService> services = found.services() == null
                ? null
                : Filters.keep(found.services(), each -> canReadService(permissions, each.service()));
        return services == found.services() ? found : new NodeServiceList(found.node(), services);
    }

    private static List<NodeInfo> nodes(Authorizer permissions, List<NodeInfo> nodes) {
        List<NodeInfo> readable = Filters.keep(nodes, each -> canRead(permissions, each));
        List<NodeInfo> visible = readable.stream()
                .map(each -> withVisibleParts(permissions, each))
                .toList();
        return sameObjects(visible, nodes) ? nodes : visible;
    }

    @SuppressWarnings("ReferenceEquality") // an unfiltered node is the same instance
    private static boolean sameObjects(List<NodeInfo> visible, List<NodeInfo> nodes) {
        if (visible.size() != nodes.size()) {
            return false;
        }
        for (int position = 0; position < nodes.size(); position++) {
            if (visible.get(position) != nodes.get(position)) {
                return false;
            }
        }
        return true;
    }

    private static @Nullable NodeInfo node(Authorizer permissions, @Nullable NodeInfo node) {
        if (node == null) {
            return null;
        }
        return canRead(permissions, node) ? withVisibleParts(permissions, node) : null;
    }

    private static boolean canRead(Authorizer permissions, NodeInfo node) {
        return node.peerName().isEmpty() ? canReadNode(permissions, node.node()) : canReadImported(permissions);
    }

    @SuppressWarnings("ReferenceEquality") // an unfiltered list is the same instance
    private static NodeInfo withVisibleParts(Authorizer permissions, NodeInfo node) {
        if (!node.peerName().isEmpty()) {
            return node;
        }
        List<NodeService> services = node.services() == null
                ? null
                : Filters.keep(node.services(), each -> canReadService(permissions, each.service()));
        List<HealthCheck> checks = node.checks() == null
                ? null
                : Filters.keep(node.checks(), each -> canReadService(permissions, each.serviceName()));
        return services == node.services() && checks == node.checks()
                ? node
                : NodeInfoBuilder.from(node).services(services).checks(checks).build();
    }
}
