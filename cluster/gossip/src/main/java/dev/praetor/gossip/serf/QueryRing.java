package dev.praetor.gossip.serf;

import dev.praetor.model.wire.Unsigned;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The IDs of the queries seen in the last {@value #SLOTS} Lamport times. Confined to the pool's thread. */
final class QueryRing {

    static final int SLOTS = 512;

    /**
     * Queries share a Lamport time only when members send them concurrently, so a count far above any cluster size
     * indicates forged queries.
     */
    private static final int MAX_QUERIES_PER_TIME = 1_024;

    private record Slot(@Unsigned long time, Set<Long> ids) {}

    private final @Nullable Slot[] slots = new Slot[SLOTS];

    /** Records a query. Returns false if it is a duplicate or exceeds the limit. */
    boolean add(@Unsigned long time, @Unsigned long id) {
        int index = (int) Long.remainderUnsigned(time, SLOTS);
        Slot slot = slots[index];
        if (slot == null || slot.time() != time) {
            slot = new Slot(time, new HashSet<>());
            slots[index] = slot;
        }
        return slot.ids().size() < MAX_QUERIES_PER_TIME && slot.ids().add(id);
    }
}
