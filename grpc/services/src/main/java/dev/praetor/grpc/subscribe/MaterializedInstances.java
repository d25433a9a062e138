package dev.praetor.grpc.subscribe;

import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.grpc.subscribe.SubscribeProto.Event;
import dev.praetor.grpc.subscribe.SubscribeProto.EventBatch;
import dev.praetor.grpc.subscribe.SubscribeProto.NamedSubject;
import dev.praetor.grpc.subscribe.SubscribeProto.RawRequest;
import dev.praetor.grpc.subscribe.SubscribeProto.ServiceHealthUpdate;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.wire.Unsigned;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The client side of a subscription: a service's instances, materialized from the server's events (wire-grpc.md section
 * 5.1). Not thread-safe.
 */
public final class MaterializedInstances {

    /** The names of an instance, ordered as in query results. */
    private record Key(String node, String serviceId) {

        private static final Comparator<Key> ORDER =
                Comparator.comparing(Key::node).thenComparing(Key::serviceId);

        /** Returns the instance's identity. Consul's servers send no removal when a name changes only its case. */
        Key folded() {
            return new Key(node.toLowerCase(Locale.ROOT), serviceId.toLowerCase(Locale.ROOT));
        }
    }

    /** An instance and the size in bytes of the event that it came from. */
    private record Entry(Key names, CheckServiceNode instance, int encodedSize) {}

    private final TreeMap<Key, Entry> instances = new TreeMap<>(Key.ORDER);
    private final UnaryOperator<CheckServiceNode> interner;
    private long encodedSize;
    private @Unsigned long index;
    private boolean complete;
    private double threshold;

    public MaterializedInstances() {
        this(UnaryOperator.identity());
    }

    /** @param interner returns an equal instance to keep instead of a decoded one */
    public MaterializedInstances(UnaryOperator<CheckServiceNode> interner) {
        this.interner = interner;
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
            instances.clear();
            encodedSize = 0;
            complete = false;
        }
    }

    private void apply(ServiceHealthUpdate update) {
        int size = update.encodedSize();
        boolean removed = update.op() != SubscribeProto.REGISTER;
        CheckServiceNode instance = update.checkServiceNode();
        if (instance == null || instance.node() == null || instance.service() == null) {
            throw new BadMessageException("service health event without an instance");
        }
        Key key = new Key(instance.node().node(), instance.service().id());
        Key identity = key.folded();
        Entry previous = instances.get(identity);
        if (!removed) {
            instances.put(identity, new Entry(key, interner.apply(instance), size));
        } else if (previous != null && previous.names().equals(key)) {
            instances.remove(identity);
        } else {
            // The removal of an old spelling may follow the registration of the new one.
            return;
        }
        encodedSize += (removed ? 0 : size) - (previous == null ? 0 : previous.encodedSize());
    }

    /** Returns the size in bytes of the events that the current instances came from. */
    public long encodedSize() {
        return encodedSize;
    }

    /** Returns the service's protect threshold, or 0 if it has none or the server does not send it. */
    public double threshold() {
        return threshold;
    }

    /** Returns the index of the current state. */
    public @Unsigned long index() {
        return index;
    }

    /** Returns the current instances, sorted by node and service ID. */
    public List<CheckServiceNode> instances() {
        return instances.values().stream()
                .sorted(Comparator.comparing(Entry::names, Key.ORDER))
                .map(Entry::instance)
                .toList();
    }
}
