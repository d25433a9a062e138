package dev.praetor.grpc.subscribe;

import dev.praetor.grpc.catalog.InstanceWriter;
import dev.praetor.grpc.proto.MessageWriter;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.wire.Unsigned;
import java.util.List;

/** Encodes subscription events as framed messages. */
final class EventWriter {

    static final int INDEX = 1;
    static final int END_OF_SNAPSHOT = 2;
    static final int NEW_SNAPSHOT_TO_FOLLOW = 3;
    static final int BATCH = 4;
    static final int HEALTH = 10;

    private EventWriter() {}

    /** Returns the event that tells a client to discard its state. */
    static byte[] newSnapshotToFollow() {
        return new MessageWriter()
                .framed(true, (event, value) -> event.flag(NEW_SNAPSHOT_TO_FOLLOW, value))
                .toByteArray();
    }

    /** Returns one event per instance, followed by the end-of-snapshot event. */
    static byte[] snapshot(@Unsigned long index, List<CheckServiceNode> instances) {
        MessageWriter out = new MessageWriter();
        for (CheckServiceNode instance : instances) {
            out.framed(new Change(instance, false), (event, change) -> change(event, index, change));
        }
        return out.framed(index, (event, at) -> event.number(INDEX, at).flag(END_OF_SNAPSHOT, true))
                .toByteArray();
    }

    /** Returns the changes at an index as one event, which is a batch if there are several. */
    static byte[] changes(@Unsigned long index, List<Change> changes) {
        MessageWriter out = new MessageWriter();
        if (changes.size() == 1) {
            return out.framed(changes.getFirst(), (event, change) -> change(event, index, change))
                    .toByteArray();
        }
        return out.framed(
                        changes,
                        (event, all) -> event.number(INDEX, index)
                                .message(
                                        BATCH,
                                        all,
                                        (batch, each) -> batch.messages(
                                                1, each, (inner, change) -> change(inner, index, change))))
                .toByteArray();
    }

    private static void change(MessageWriter event, @Unsigned long index, Change change) {
        event.number(INDEX, index)
                .message(
                        HEALTH,
                        change,
                        (health, each) -> health.flag(1, each.gone())
                                .message(
                                        2,
                                        each.instance(),
                                        each.gone() ? InstanceWriter::goneInstance : InstanceWriter::instance));
    }
}
