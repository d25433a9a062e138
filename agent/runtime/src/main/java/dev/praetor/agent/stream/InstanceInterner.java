package dev.praetor.agent.stream;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the parts of a decoded instance with equal ones that are already in memory. Servers send a node with each of
 * its instances, a service to the view of each token, and both again whenever a check changes. Without this, a client
 * agent would hold all of these copies, and each change would leave the previous ones in the old generation.
 *
 * <p>The table has a fixed size and refers to the parts weakly, so it retains none of them. Two parts with the same slot
 * displace each other, which only leaves a duplicate. A complete hash table would have to be bounded and protected from
 * colliding names. Thread-safe.
 */
final class InstanceInterner {

    private static final int SLOTS = 1 << 15;

    private static final class Entry extends WeakReference<Object> {
        final int slot;

        Entry(Object part, int slot, ReferenceQueue<Object> collected) {
            super(part, collected);
            this.slot = slot;
        }
    }

    private final AtomicReferenceArray<@Nullable Entry> table = new AtomicReferenceArray<>(SLOTS);
    private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

    /** Returns an equal instance. */
    CheckServiceNode intern(CheckServiceNode instance) {
        // Otherwise, the empty references of departed services would come to fill every slot.
        while (collected.poll() instanceof Entry empty) {
            table.compareAndSet(empty.slot, empty, null);
        }
        Node node = instance.node() == null ? null : share(instance.node());
        NodeService service = instance.service() == null ? null : share(instance.service(), this::withSharedFields);
        List<HealthCheck> checks = instance.checks() == null
                ? null
                : instance.checks().stream()
                        .map(check -> share(check, this::withSharedFields))
                        .toList();
        return new CheckServiceNode(node, service, checks);
    }

    /** The instances of a service usually agree in these fields, and most leave the larger ones empty. */
    private NodeService withSharedFields(NodeService service) {
        return NodeServiceBuilder.from(service)
                .tags(service.tags() == null ? null : share(service.tags()))
                .meta(service.meta() == null ? null : share(service.meta()))
                .proxy(share(service.proxy()))
                .connect(share(service.connect()))
                .build();
    }

    private HealthCheck withSharedFields(HealthCheck check) {
        return HealthCheckBuilder.from(check)
                .serviceTags(check.serviceTags() == null ? null : share(check.serviceTags()))
                .definition(share(check.definition()))
                .build();
    }

    private <T> T share(T part) {
        return share(part, UnaryOperator.identity());
    }

    /** @param compact returns an equal part to store, if the table has none */
    @SuppressWarnings("unchecked") // the classes are the same
    private <T> T share(T part, UnaryOperator<T> compact) {
        int hash = part.hashCode();
        int slot = (hash ^ (hash >>> 16)) & (SLOTS - 1);
        Entry entry = table.get(slot);
        Object known = entry == null ? null : entry.get();
        if (known != null && known.getClass() == part.getClass() && known.equals(part)) {
            return (T) known;
        }
        T stored = compact.apply(part);
        table.set(slot, new Entry(stored, slot, collected));
        return stored;
    }
}
