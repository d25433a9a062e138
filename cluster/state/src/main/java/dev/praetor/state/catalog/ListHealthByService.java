package dev.praetor.state.catalog;

import dev.praetor.base.Bytes;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.system.MarkKind;
import dev.praetor.state.system.Marks;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import dev.praetor.state.tree.Cursor;
import dev.praetor.state.tree.OrderedTree;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Lists local service instances with their nodes and checks, ordered by service, node and ID.
 *
 * @param services the service names; empty for all
 */
public record ListHealthByService(List<String> services) implements Query<List<CheckServiceNode>> {

    public ListHealthByService {
        services = services.stream()
                .map(Names::lower)
                .distinct()
                .sorted(Comparator.comparing(Bytes::of))
                .toList();
    }

    /** Returns the position of an instance. Positions ascend within a result. */
    public static Bytes position(CheckServiceNode instance) {
        NodeService service = Objects.requireNonNull(instance.service());
        String node = Objects.requireNonNull(instance.node()).node();
        return Bytes.wrap(new KeyBuilder(new byte[0])
                .name(service.service())
                .name(node)
                .name(service.id())
                .build());
    }

    @Override
    public Indexed<List<CheckServiceNode>> run(StateSnapshot snapshot) {
        List<CheckServiceNode> joined = new ArrayList<>();
        visit(snapshot, Bytes.EMPTY, instance -> joined.add(join(snapshot, instance)));
        return snapshot.indexed(index(snapshot), joined);
    }

    /** Passes the instances at or after a position to a visitor, in order, until it returns false. */
    public void visit(StateSnapshot snapshot, Bytes from, Predicate<ServiceInstance> visitor) {
        OrderedTree<ServiceInstance> byName =
                snapshot.table(CatalogTables.SERVICES).rows(CatalogTables.SERVICES_BY_NAME);
        Bytes start = Bytes.wrap(new KeyBuilder().raw(from.array()).build());
        List<byte[]> prefixes = services.isEmpty()
                ? List.of(Scope.LOCAL.prefix())
                : services.stream()
                        .map(service -> new KeyBuilder().name(service).build())
                        .toList();
        for (byte[] each : prefixes) {
            Bytes prefix = Bytes.wrap(each);
            Cursor<ServiceInstance> rows = byName.from(start.compareTo(prefix) > 0 ? start.array() : each);
            while (rows.next() && Bytes.wrap(rows.key()).startsWith(prefix)) {
                if (!visitor.test(rows.value())) {
                    return;
                }
            }
        }
    }

    /** Returns an instance with its node and checks. */
    public static CheckServiceNode join(StateSnapshot snapshot, ServiceInstance instance) {
        return Instances.withChecks(snapshot, Scope.LOCAL, instance);
    }

    /** Returns the index of the last change to the listed instances. */
    public @Unsigned long index(StateSnapshot snapshot) {
        @Unsigned long index = services.isEmpty() ? WholeCatalog.index(snapshot, Scope.LOCAL) : 0;
        for (String service : services) {
            index = Math.max(index, Marks.index(snapshot, Scope.LOCAL, MarkKind.HEALTH, service));
        }
        return index;
    }

    @Override
    public Interest interest() {
        return services.isEmpty()
                ? WholeCatalog.interest(Scope.LOCAL)
                : new Interest.AnyOf(services.stream()
                        .<Interest>map(service -> new Interest.Service(Scope.LOCAL, service))
                        .toList());
    }
}
