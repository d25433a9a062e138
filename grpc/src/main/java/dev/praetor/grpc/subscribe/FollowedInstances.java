package dev.praetor.grpc.subscribe;

import dev.praetor.grpc.catalog.InstanceReader;
import dev.praetor.grpc.proto.BadMessageException;
import dev.praetor.grpc.proto.MessageReader;
import dev.praetor.grpc.proto.MessageWriter;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.wire.Unsigned;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * The client side of a subscription: a service's instances, materialized from the server's events (wire-grpc.md section
 * 5.1). Not thread-safe.
 */
public final class FollowedInstances {

    /** The identity of an instance, ordered as in query results. */
    private record Key(String node, String serviceId) {

        private static final Comparator<Key> ORDER =
                Comparator.comparing(Key::node).thenComparing(Key::serviceId);
    }

    /** An instance and the size in bytes of the event that it came from. */
    private record Entry(CheckServiceNode instance, int encodedSize) {}

    private final TreeMap<Key, Entry> instances = new TreeMap<>(Key.ORDER);
    private long encodedSize;
    private @Unsigned long index;
    private boolean complete;

    /**
     * Returns the framed request for a service's instances or its mesh-capable instances. Also sets the legacy key
     * field for servers before 1.13.
     */
    public static byte[] request(String service, boolean connect, String token, String datacenter) {
        return new MessageWriter()
                .framed(
                        service,
                        (out, name) -> out.number(1, connect ? Topics.CONNECT_HEALTH : Topics.HEALTH)
                                .text(2, name)
                                .text(3, token)
                                .text(5, datacenter)
                                .message(10, name, (subject, key) -> subject.text(1, key)))
                .toByteArray();
    }

    /**
     * Applies the next event.
     *
     * @return whether the snapshot is complete
     * @throws BadMessageException if the event is malformed
     */
    public boolean apply(byte[] event) {
        apply(new MessageReader(event), false);
        return complete;
    }

    private void apply(MessageReader event, boolean withinBatch) {
        event.fields(field -> {
            switch (field) {
                case EventWriter.INDEX -> index = event.number();
                case EventWriter.END_OF_SNAPSHOT -> complete = event.flag();
                case EventWriter.NEW_SNAPSHOT_TO_FOLLOW -> {
                    instances.clear();
                    encodedSize = 0;
                    complete = false;
                }
                case EventWriter.BATCH -> {
                    if (withinBatch) {
                        throw event.refused("nested event batch");
                    }
                    MessageReader batch = event.message();
                    batch.fields(_ -> apply(batch.message(), true));
                }
                case EventWriter.HEALTH -> change(event.message());
                default -> {}
            }
        });
    }

    private void change(MessageReader change) {
        int size = change.remaining();
        boolean gone = false;
        CheckServiceNode instance = null;
        for (int field = change.next(); field != 0; field = change.next()) {
            switch (field) {
                case 1 -> gone = change.flag();
                case 2 -> instance = InstanceReader.instance(change.message());
                default -> {}
            }
        }
        if (instance == null || instance.node() == null || instance.service() == null) {
            throw new BadMessageException("service health event without an instance");
        }
        Key key = new Key(instance.node().node(), instance.service().id());
        Entry previous = gone ? instances.remove(key) : instances.put(key, new Entry(instance, size));
        encodedSize += (gone ? 0 : size) - (previous == null ? 0 : previous.encodedSize());
    }

    /** Returns the size in bytes of the events that the current instances came from. */
    public long encodedSize() {
        return encodedSize;
    }

    /** Returns the index of the current state. */
    public @Unsigned long index() {
        return index;
    }

    /** Returns the current instances, sorted by node and service ID. */
    public List<CheckServiceNode> instances() {
        return instances.values().stream().map(Entry::instance).toList();
    }
}
