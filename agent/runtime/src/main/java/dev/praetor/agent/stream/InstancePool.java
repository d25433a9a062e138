package dev.praetor.agent.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.Lists;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.grpc.subscribe.MaterializedInstances;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.state.table.HeapSize;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the instances of all views, and charges the memory budget for what they retain. Servers send an instance to
 * the view of each token, a node with each of its instances, and everything again when a stream restarts. So the pool
 * keeps one of each equal part, counts the references to it, and charges for it once.
 *
 * <p>The table has one part per hash code. A second part with that code stays a duplicate and is charged as one, so
 * colliding names cannot slow down the table. Thread-safe.
 */
final class InstancePool implements MaterializedInstances.Store {

    /** The size in bytes of a table entry, with its key and counter. */
    private static final int ENTRY_BYTES = 80;

    /** The size in bytes of an instance's place in the tree and the lists of one view. */
    private static final int ROW_BYTES = 52;

    private static final long INSTANCE_BYTES = HeapSize.of(new CheckServiceNode(null, null, List.of()));

    private static final class Entry {
        final Object part;
        int references = 1;

        Entry(Object part) {
            this.part = part;
        }
    }

    private final HeapPool memory;

    @GuardedBy("this")
    private final Map<Integer, Entry> table = new HashMap<>();

    /** @param memory is charged even past its limit, which the views check */
    InstancePool(HeapPool memory) {
        this.memory = memory;
    }

    @Override
    public synchronized CheckServiceNode retain(CheckServiceNode instance) {
        memory.add(ROW_BYTES);
        return share(instance);
    }

    @Override
    public synchronized void release(CheckServiceNode instance) {
        memory.release(ROW_BYTES);
        drop(instance);
    }

    @GuardedBy("this")
    @SuppressWarnings("unchecked") // the parts are equal
    private <T> T share(T part) {
        int hash = hash(part);
        Entry known = table.get(hash);
        if (known != null && known.part.equals(part)) {
            known.references++;
            return (T) known.part;
        }
        Object stored = withSharedParts(part);
        table.putIfAbsent(hash, new Entry(stored));
        memory.add(ownBytes(stored));
        return (T) stored;
    }

    @GuardedBy("this")
    @SuppressWarnings("ReferenceEquality") // a duplicate may be equal to the table's part
    private void drop(Object part) {
        int hash = hash(part);
        Entry known = table.get(hash);
        if (known != null && known.part == part) {
            if (--known.references > 0) {
                return;
            }
            table.remove(hash);
        }
        memory.release(ownBytes(part));
        for (Object child : partsOf(part)) {
            if (child != null) {
                drop(child);
            }
        }
    }

    /** Empty records of different types would otherwise collide. */
    private static int hash(Object part) {
        return part.hashCode() + (part instanceof Record ? part.getClass().hashCode() : 0);
    }

    private static long ownBytes(Object part) {
        return ENTRY_BYTES
                + switch (part) {
                    case CheckServiceNode instance ->
                        INSTANCE_BYTES
                                + (long) Integer.BYTES
                                        * Lists.orEmpty(instance.checks()).size();
                    case Record record -> HeapSize.without(record, partsOf(part));
                    default -> HeapSize.of(part);
                };
    }

    /** Must share exactly the fields that {@link #partsOf} lists. The instances of a service usually agree in them. */
    @GuardedBy("this")
    private Object withSharedParts(Object part) {
        return switch (part) {
            case CheckServiceNode instance ->
                new CheckServiceNode(
                        shareIfSet(instance.node()), shareIfSet(instance.service()), shareEach(instance.checks()));
            case Node node ->
                NodeBuilder.from(node)
                        .datacenter(share(node.datacenter()))
                        .meta(shareIfSet(node.meta()))
                        .build();
            case NodeService service ->
                NodeServiceBuilder.from(service)
                        .service(share(service.service()))
                        .tags(shareIfSet(service.tags()))
                        .meta(shareIfSet(service.meta()))
                        .proxy(share(service.proxy()))
                        .connect(share(service.connect()))
                        .build();
            case HealthCheck check ->
                HealthCheckBuilder.from(check)
                        .name(share(check.name()))
                        .status(share(check.status()))
                        .serviceTags(shareIfSet(check.serviceTags()))
                        .definition(share(check.definition()))
                        .build();
            default -> part;
        };
    }

    /** An unset field is null in the list. */
    private static List<?> partsOf(Object part) {
        return switch (part) {
            case CheckServiceNode instance ->
                Stream.concat(Stream.of(instance.node(), instance.service()), Lists.orEmpty(instance.checks()).stream())
                        .toList();
            case Node node -> Arrays.asList(node.datacenter(), node.meta());
            case NodeService service ->
                Arrays.asList(service.service(), service.tags(), service.meta(), service.proxy(), service.connect());
            case HealthCheck check ->
                Arrays.asList(check.name(), check.status(), check.serviceTags(), check.definition());
            default -> List.of();
        };
    }

    @GuardedBy("this")
    private <T> @Nullable T shareIfSet(@Nullable T part) {
        return part == null ? null : share(part);
    }

    @GuardedBy("this")
    private @Nullable List<HealthCheck> shareEach(@Nullable List<HealthCheck> checks) {
        if (checks == null) {
            return null;
        }
        List<HealthCheck> shared = new ArrayList<>();
        for (HealthCheck check : checks) {
            shared.add(share(check));
        }
        return List.copyOf(shared);
    }
}
