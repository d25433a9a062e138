package dev.praetor.grpc.subscribe;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.InstanceSet;
import dev.praetor.model.wire.Unsigned;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The difference between two results of a feed. It is encoded once for all subscribers that may read the same part of
 * it, even if their permissions differ otherwise. Thread-safe.
 */
final class Update {

    private static final byte[] NO_EVENTS = {};

    private final @Unsigned long index;
    private final InstanceSet result;
    private final List<Change> changes;
    private final boolean thresholdChanged;
    private final Map<Visibility, byte[]> byVisibility = new ConcurrentHashMap<>();
    private final Map<Content, byte[]> byContent = new ConcurrentHashMap<>();

    /**
     * Identifies an encoding.
     *
     * @param readable the positions of the changes that it contains
     * @param hidden the positions of the changes that it reports as removals, because the new instance is not readable
     */
    private record Content(BitSet readable, BitSet hidden, double threshold) {}

    Update(@Unsigned long index, InstanceSet before, InstanceSet after) {
        this.index = index;
        this.result = after;
        this.changes = Change.between(before.instances(), after.instances());
        this.thresholdChanged = before.threshold() != after.threshold();
    }

    boolean isEmpty() {
        return changes.isEmpty() && !thresholdChanged;
    }

    /** Returns the framed events for a subscriber. They are empty if nothing has changed that it may read. */
    byte[] eventsFor(Visibility visibility) {
        byte[] known = byVisibility.get(visibility);
        return known != null ? known : byVisibility.computeIfAbsent(visibility, this::encode);
    }

    private byte[] encode(Visibility visibility) {
        BitSet readable = new BitSet();
        BitSet hidden = new BitSet();
        List<Change> visible = new ArrayList<>();
        for (int position = 0; position < changes.size(); position++) {
            Change change = changes.get(position);
            CheckServiceNode renamed = change.renamedFrom();
            if (visibility.includes(change.instance())) {
                readable.set(position);
                visible.add(change);
            } else if (renamed != null && visibility.includes(renamed)) {
                hidden.set(position);
                visible.add(new Change(renamed, true));
            }
        }
        if (visible.isEmpty()) {
            // Every event needs a payload that Consul agents understand, so an unchanged instance carries a new
            // threshold.
            CheckServiceNode carrier = thresholdChanged ? firstInstance(visibility) : null;
            return carrier == null
                    ? NO_EVENTS
                    : EventWriter.changes(index, List.of(new Change(carrier, false)), result.threshold());
        }
        double threshold = result.threshold() == 0 || firstInstance(visibility) == null ? 0 : result.threshold();
        return byContent.computeIfAbsent(
                new Content(readable, hidden, threshold), _ -> EventWriter.changes(index, visible, threshold));
    }

    private @Nullable CheckServiceNode firstInstance(Visibility visibility) {
        return result.instances().stream()
                .filter(visibility::includes)
                .findFirst()
                .orElse(null);
    }
}
