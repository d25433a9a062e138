package dev.praetor.state.catalog;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeInfo;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.peering.ImportedService;
import dev.praetor.model.peering.ImportedServiceCodec;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The services imported from peers. They have their own table, so nothing that reads the local catalog can see them.
 * Catalog queries with a peer's scope read it through this class.
 */
public final class ImportedCatalog {

    public static final Table<ImportedService> SERVICES = new Table<ImportedService>(
                    32,
                    "imported-services",
                    ClusterVersion.V4,
                    RowCodec.of(ImportedServiceCodec.INSTANCE),
                    service -> key(service.peer(), service.name()),
                    ImportedService::modifyIndex)
            .withInterests(ImportedCatalog::interests);

    /** Touched when a peer's service appears or disappears. */
    public static final Interest NAMES = new Interest.Subject(Scope.LOCAL, 'p', "");

    /** The order of instances within a service. */
    public static final Comparator<CheckServiceNode> BY_NODE_AND_ID = ImportedCatalog::compare;

    private ImportedCatalog() {}

    /** Compares instances by node name and service ID, ignoring case. */
    public static int compare(CheckServiceNode left, CheckServiceNode right) {
        int byNode =
                Names.lower(node(left).node()).compareTo(Names.lower(node(right).node()));
        return byNode != 0
                ? byNode
                : Names.lower(service(left).id())
                        .compareTo(Names.lower(service(right).id()));
    }

    public static byte[] key(String peer, String service) {
        return new KeyBuilder(Scope.ofPeer(peer)).name(service).build();
    }

    public static @Nullable ImportedService get(StateReader state, String peer, String service) {
        return state.table(SERVICES).rows().get(key(peer, service));
    }

    /** Returns the services of one scope, by name. */
    public static List<ImportedService> services(StateReader state, Scope scope) {
        return state.table(SERVICES).rows().prefix(scope.prefix()).toList();
    }

    /** Returns the services of all peers, by peer and name. */
    public static List<ImportedService> services(StateReader state) {
        return state.table(SERVICES).rows().prefix(new byte[0]).toList();
    }

    public static Node node(CheckServiceNode instance) {
        return Objects.requireNonNull(instance.node());
    }

    public static NodeService service(CheckServiceNode instance) {
        return Objects.requireNonNull(instance.service());
    }

    public static List<HealthCheck> checks(CheckServiceNode instance) {
        return Objects.requireNonNullElse(instance.checks(), List.of());
    }

    /** Returns the instances of a service, or its mesh endpoints. A missing service has the index of the table. */
    static Indexed<List<CheckServiceNode>> instances(
            StateSnapshot snapshot, Scope scope, String name, boolean connect) {
        ImportedService row = snapshot.table(SERVICES)
                .rows()
                .get(new KeyBuilder(scope)
                        .name(connect ? name + ImportedService.PROXY_SUFFIX : name)
                        .build());
        return row == null ? indexed(snapshot, List.of()) : snapshot.indexed(row.modifyIndex(), row.all());
    }

    /** Returns all instances of a scope, by node and ID. */
    static List<CheckServiceNode> instances(StateReader state, Scope scope) {
        return services(state, scope).stream()
                .flatMap(row -> row.all().stream())
                .sorted(BY_NODE_AND_ID)
                .toList();
    }

    /** Returns the nodes of a scope with their services and checks, by name. */
    public static List<NodeInfo> nodes(StateReader state, Scope scope) {
        return byNode(services(state, scope).stream().flatMap(row -> row.all().stream())).stream()
                .map(ImportedCatalog::info)
                .toList();
    }

    /** Returns the instances on one node, by ID. Scans the scope, because peers' nodes are rarely looked up. */
    static List<CheckServiceNode> onNode(StateReader state, Scope scope, String name) {
        return services(state, scope).stream()
                .flatMap(row -> row.all().stream())
                .filter(instance -> node(instance).node().equalsIgnoreCase(name))
                .sorted(BY_NODE_AND_ID)
                .toList();
    }

    /** Groups the instances of one peer by node. */
    public static Collection<List<CheckServiceNode>> byNode(Stream<CheckServiceNode> instances) {
        return instances
                .sorted(BY_NODE_AND_ID)
                .collect(Collectors.groupingBy(
                        instance -> Names.lower(node(instance).node()), TreeMap::new, Collectors.toList()))
                .values();
    }

    /** Returns the most recently received copy of the node that the instances share. */
    public static Node latestNode(List<CheckServiceNode> instances) {
        return instances.stream()
                .map(ImportedCatalog::node)
                .max(Comparator.comparingLong(node -> node.raftIndex().modifyIndex()))
                .orElseThrow();
    }

    static NodeInfo info(List<CheckServiceNode> instances) {
        Node node = latestNode(instances);
        return new NodeInfo(
                node.id(),
                node.node(),
                node.partition(),
                node.peerName(),
                node.address(),
                node.taggedAddresses(),
                node.meta(),
                instances.stream().map(ImportedCatalog::service).toList(),
                instances.stream()
                        .flatMap(instance -> checks(instance).stream())
                        .toList());
    }

    /** Wraps a result that may depend on any imported service. */
    static <T> Indexed<T> indexed(StateSnapshot snapshot, T value) {
        return snapshot.indexed(snapshot.table(SERVICES).lastChange(), value);
    }

    private static void interests(Change<ImportedService> change, Consumer<Interest> visitor) {
        Scope scope = Scope.ofPeer(change.row().peer());
        String name = Names.lower(change.row().name());
        visitor.accept(new Interest.Service(scope, name));
        visitor.accept(new Interest.Service(scope, ImportedService.destination(name)));
        visitor.accept(CatalogTables.NODES.interest(scope));
        visitor.accept(CatalogTables.SERVICES.interest(scope));
        if (change.before() == null || change.after() == null) {
            visitor.accept(NAMES);
        }
        List<CheckServiceNode> before = instancesOf(change.before());
        List<CheckServiceNode> after = instancesOf(change.after());
        nodeInterests(scope, before, after, visitor);
        nodeInterests(scope, after, before, visitor);
    }

    private static List<CheckServiceNode> instancesOf(@Nullable ImportedService row) {
        return row == null ? List.of() : row.all();
    }

    /** Visits the nodes of the instances, except those that the other version has at the same position. */
    @SuppressWarnings("ReferenceEquality") // Visiting an equal instance is harmless.
    private static void nodeInterests(
            Scope scope, List<CheckServiceNode> instances, List<CheckServiceNode> other, Consumer<Interest> visitor) {
        for (int position = 0; position < instances.size(); position++) {
            CheckServiceNode instance = instances.get(position);
            if (position >= other.size() || other.get(position) != instance) {
                visitor.accept(
                        new Interest.Node(scope, Names.lower(node(instance).node())));
            }
        }
    }
}
