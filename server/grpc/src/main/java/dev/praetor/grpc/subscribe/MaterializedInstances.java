package dev.praetor.grpc.subscribe;

import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.grpc.subscribe.SubscribeProto.Event;
import dev.praetor.grpc.subscribe.SubscribeProto.EventBatch;
import dev.praetor.grpc.subscribe.SubscribeProto.NamedSubject;
import dev.praetor.grpc.subscribe.SubscribeProto.RawRequest;
import dev.praetor.grpc.subscribe.SubscribeProto.ServiceHealthUpdate;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.wire.Unsigned;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The client side of a subscription: a service's instances, materialized from the server's events (wire-grpc.md section
 * 5.1). Not thread-safe.
 */
public final class MaterializedInstances {

    /** Lets several subscriptions share their instances. */
    public interface Store {

        /** Returns an equal instance to keep instead of a decoded one. */
        default CheckServiceNode retain(CheckServiceNode instance) {
            return instance;
        }

        /** Takes back a result of {@link #retain}. */
        default void release(CheckServiceNode instance) {}
    }

    /** The order of query results. */
    private static final Comparator<CheckServiceNode> ORDER = byNames(UnaryOperator.identity());

    /** Ignores case, because Consul's servers send no removal when a name changes only its case. */
    private static final Comparator<CheckServiceNode> IDENTITY = byNames(name -> name.toLowerCase(Locale.ROOT));

    /** Longer events contain an instance. In bytes. */
    private static final int MAX_MARKER_BYTES = 32;

    private final TreeMap<CheckServiceNode, CheckServiceNode> instances = new TreeMap<>(IDENTITY);
    private final List<CheckServiceNode> updated = new ArrayList<>();
    private final Store store;

    /** The same instances in {@link #ORDER}. A snapshot is sorted once, when it is first read. */
    private @Nullable List<CheckServiceNode> ordered;

    private @Unsigned long index;
    private boolean complete;
    private double threshold;

    public MaterializedInstances() {
        this(new Store() {});
    }

    public MaterializedInstances(Store store) {
        this.store = store;
    }

    private static Comparator<CheckServiceNode> byNames(UnaryOperator<String> spelling) {
        return Comparator.<CheckServiceNode, String>comparing(each ->
                        spelling.apply(Objects.requireNonNull(each.node()).node()))
                .thenComparing(each ->
                        spelling.apply(Objects.requireNonNull(each.service()).id()));
    }

    /** Returns whether an event marks the end of a snapshot, without decoding any instance. */
    public static boolean endsSnapshot(byte[] event) {
        try {
            return event.length <= MAX_MARKER_BYTES
                    && SubscribeProto.EVENT.decode(event).endOfSnapshot() != null;
        } catch (BadMessageException malformed) {
            return false;
        }
    }

    /**
     * Returns the framed request for a service's instances or its mesh-capable instances. Also sets the legacy key
     * field for servers before 1.13.
     */
    public static byte[] request(String service, boolean connect, String token, String datacenter) {
        return request(service, connect, "", token, datacenter);
    }

    /**
     * Returns the framed request for the instances that were imported from a peer, or the local ones if it is empty.
     */
    public static byte[] request(String service, boolean connect, String peer, String token, String datacenter) {
        int topic = connect ? Topics.CONNECT_HEALTH : Topics.HEALTH;
        return SubscribeProto.REQUEST.frame(
                new RawRequest(topic, service, token, 0, datacenter, peer, null, new NamedSubject(service, peer)));
    }

    /**
     * Applies the next event.
     *
     * @return whether the snapshot is complete
     * @throws BadMessageException if the event is malformed
     */
    public boolean apply(byte[] event) {
        Event decoded = SubscribeProto.EVENT.decode(event);
        updated.clear();
        apply(decoded);
        threshold = decoded.protectThreshold();
        EventBatch batch = decoded.eventBatch();
        if (batch != null) {
            for (Event each : batch.events()) {
                if (each.eventBatch() != null) {
                    throw new BadMessageException("nested event batch");
                }
                apply(each);
            }
        }
        return complete;
    }

    private void apply(Event event) {
        if (event.index() != 0) {
            index = event.index();
        }
        if (event.serviceHealth() != null) {
            apply(event.serviceHealth());
        } else if (event.endOfSnapshot() != null) {
            complete = event.endOfSnapshot();
        } else if (event.newSnapshotToFollow() != null) {
            clear();
        }
    }

    private void apply(ServiceHealthUpdate update) {

        boolean removed = update.op() != SubscribeProto.REGISTER;
        CheckServiceNode instance = update.checkServiceNode();
        if (instance == null || instance.node() == null || instance.service() == null) {
            throw new BadMessageException("service health event without an instance");
        }
        CheckServiceNode previous = instances.get(instance);
        if (removed && (previous == null || ORDER.compare(previous, instance) != 0)) {
            // The removal of an old spelling may follow the registration of the new one.
            return;
        }
        // A put alone would keep the previous instance as the key.
        instances.remove(instance);
        if (!removed) {
            CheckServiceNode kept = store.retain(instance);
            instances.put(kept, kept);
            updated.add(kept);
        }
        if (ordered != null && previous != null) {
            ordered.remove(Collections.binarySearch(ordered, previous, ORDER));
        }
        if (ordered != null && !removed) {
            ordered.add(-1 - Collections.binarySearch(ordered, instance, ORDER), updated.getLast());
        }
        if (previous != null) {
            store.release(previous);
        }
    }

    /** Releases all instances. */
    public void clear() {
        instances.values().forEach(store::release);
        instances.clear();
        ordered = null;
        updated.clear();
        complete = false;
    }

    /** Returns the service's protect threshold, or 0 if it has none or the server does not send it. */
    public double threshold() {
        return threshold;
    }

    /** Returns the index of the current state. */
    public @Unsigned long index() {
        return index;
    }

    /** Returns the instances that the last event added or changed. */
    public List<CheckServiceNode> updated() {
        return List.copyOf(updated);
    }

    /** Returns the current instances, sorted by node and service ID. */
    public List<CheckServiceNode> instances() {
        if (ordered == null) {
            ordered = new ArrayList<>(instances.values());
            ordered.sort(ORDER);
        }
        return Collections.unmodifiableList(new ArrayList<>(ordered));
    }
}
