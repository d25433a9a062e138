package dev.praetor.grpc.subscribe;

import dev.praetor.grpc.subscribe.SubscribeProto.Event;
import dev.praetor.grpc.subscribe.SubscribeProto.EventBatch;
import dev.praetor.grpc.subscribe.SubscribeProto.ServiceHealthUpdate;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.wire.Unsigned;
import java.util.ArrayList;
import java.util.List;

/** Encodes subscription events as framed messages. */
final class EventWriter {

    private EventWriter() {}

    /** Returns the event that tells a client to discard its state. */
    static byte[] newSnapshotToFollow() {
        return SubscribeProto.EVENT.frame(new Event(0, null, true, null, null, 0));
    }

    /** Returns one event per instance, followed by the end-of-snapshot event. */
    static byte[] snapshot(@Unsigned long index, List<CheckServiceNode> instances, double threshold) {
        List<Event> events = new ArrayList<>(instances.size() + 1);
        for (CheckServiceNode instance : instances) {
            events.add(event(index, new Change(instance, false), 0));
        }
        events.add(new Event(index, true, null, null, null, threshold));
        return SubscribeProto.EVENT.frameAll(events);
    }

    /** Returns the changes at an index as one event, which is a batch if there are several. */
    static byte[] changes(@Unsigned long index, List<Change> changes, double threshold) {
        List<Event> events = new ArrayList<>(changes.size());
        for (Change change : changes) {
            events.add(event(index, change, threshold));
        }
        return SubscribeProto.EVENT.frame(
                events.size() == 1
                        ? events.getFirst()
                        : new Event(index, null, null, new EventBatch(events), null, threshold));
    }

    private static Event event(@Unsigned long index, Change change, double threshold) {
        ServiceHealthUpdate update = change.removed()
                ? new ServiceHealthUpdate(SubscribeProto.DEREGISTER, deregistered(change.instance()))
                : new ServiceHealthUpdate(SubscribeProto.REGISTER, change.instance());
        return new Event(index, null, null, null, update, threshold);
    }

    /** As in Consul, a deregistered instance has no checks, and its node has only a name. */
    private static CheckServiceNode deregistered(CheckServiceNode instance) {
        Node node = instance.node();
        return new CheckServiceNode(
                node == null ? null : new NodeBuilder().node(node.node()).build(), instance.service(), null);
    }
}
