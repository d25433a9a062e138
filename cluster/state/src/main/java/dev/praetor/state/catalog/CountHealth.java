package dev.praetor.state.catalog;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCounts;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.verdict.CatalogHealth;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Scope;
import dev.praetor.state.tree.Cursor;
import dev.praetor.state.tree.OrderedTree;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Counts the readable services and nodes in each state of health, at a cost that follows the number of failures.
 *
 * <p>A service's state depends on its failing instances, and on whether any other instance exists. So this query judges a
 * sample with the same counts as the whole catalog: the instances that a failing check affects, one more of each of their
 * services, and one of any service, which shows that the catalog is not empty.
 *
 * @param withImported whether the caller may read the instances of peers
 */
public record CountHealth(Authorizer authorizer, boolean withImported) implements Query<CountHealth.Result> {

    /** The counts, and whether the permissions hide an instance or a check. */
    public record Result(HealthCounts counts, boolean incomplete) {}

    @Override
    public Indexed<Result> run(StateSnapshot snapshot) {
        List<HealthCheck> failing = CatalogReads.failingChecks(snapshot);
        Sample sample = new Sample(snapshot);
        for (HealthCheck check : failing) {
            ServiceInstance owner = CatalogReads.service(snapshot, check.node(), check.serviceId());
            if (owner == null || isProxy(owner)) {
                sample.addNode(check.node());
            } else {
                sample.add(owner);
            }
        }
        // Of the checks themselves, only those of nodes are judged.
        failing.removeIf(check -> !mayRead(Resource.NODE, check.node()));
        OrderedTree<ServiceInstance> byName =
                snapshot.table(CatalogTables.SERVICES).rows(CatalogTables.SERVICES_BY_NAME);
        for (String name : List.copyOf(sample.services)) {
            sample.addFirst(
                    byName.prefix(new KeyBuilder().name(name).build()),
                    other -> other.service().service().equals(name));
        }
        sample.addFirst(byName.prefix(Scope.LOCAL.prefix()), other -> !isProxy(other));

        List<CheckServiceNode> imported = ImportedCatalog.services(snapshot).stream()
                .flatMap(service -> service.all().stream())
                .toList();
        sample.rows.addAll(withImported ? imported : List.of());
        return snapshot.indexed(
                Math.max(
                        WholeCatalog.index(snapshot, Scope.LOCAL),
                        snapshot.table(ImportedCatalog.SERVICES).lastChange()),
                new Result(
                        CatalogHealth.ofInstances(sample.rows, failing).counts(),
                        (!withImported && !imported.isEmpty()) || hidesService(snapshot) || hidesNode(snapshot)));
    }

    private static boolean isProxy(ServiceInstance instance) {
        return !instance.service().proxy().destinationServiceName().isEmpty();
    }

    private boolean mayRead(Resource resource, String name) {
        return authorizer.allows(resource, Access.READ, name);
    }

    private boolean hidesService(StateSnapshot snapshot) {
        return !authorizer.allowsAll(Resource.SERVICE, Access.READ)
                && any(
                        snapshot.table(CatalogTables.SERVICE_NAMES).rows().prefix(Scope.LOCAL.prefix()),
                        service -> !mayRead(Resource.SERVICE, service.name()));
    }

    private boolean hidesNode(StateSnapshot snapshot) {
        Predicate<Node> isHidden = node -> !mayRead(Resource.NODE, node.node())
                && (CatalogReads.hasServices(snapshot, node.node())
                        || !CatalogReads.checks(snapshot, node.node()).isEmpty());
        return !authorizer.allowsAll(Resource.NODE, Access.READ)
                && any(snapshot.table(CatalogTables.NODES).rows().prefix(Scope.LOCAL.prefix()), isHidden);
    }

    private static <R> boolean any(Cursor<R> rows, Predicate<R> condition) {
        while (rows.next()) {
            if (condition.test(rows.value())) {
                return true;
            }
        }
        return false;
    }

    /** Distinct, readable instances. Owned by one evaluation. */
    private final class Sample {
        private final StateSnapshot snapshot;
        private final List<CheckServiceNode> rows = new ArrayList<>();
        private final Set<ServiceInstance> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        private final Set<String> nodes = new HashSet<>();
        private final Set<String> services = new HashSet<>();

        Sample(StateSnapshot snapshot) {
            this.snapshot = snapshot;
        }

        /** Returns whether the instance is new and readable. */
        boolean add(ServiceInstance instance) {
            String service = instance.service().service();
            if (!mayRead(Resource.SERVICE, service)
                    || !seen.add(instance)
                    || !mayRead(
                            Resource.NODE,
                            Objects.requireNonNull(CatalogReads.node(snapshot, instance.node()))
                                    .node())) {
                return false;
            }
            services.add(service);
            return rows.add(Instances.withChecks(snapshot, Scope.LOCAL, instance));
        }

        void addNode(String node) {
            if (nodes.add(node)) {
                CatalogReads.services(snapshot, node).forEach(this::add);
            }
        }

        void addFirst(Cursor<ServiceInstance> candidates, Predicate<ServiceInstance> condition) {
            any(candidates, instance -> condition.test(instance) && add(instance));
        }
    }

    @Override
    public Interest interest() {
        return new Interest.AnyOf(
                List.of(WholeCatalog.interest(Scope.LOCAL), ImportedCatalog.SERVICES.interest(Scope.LOCAL)));
    }

    @Override
    public long retainedBytes() {
        return authorizer.retainedBytes();
    }
}
