package dev.praetor.gossip.serf;

import dev.praetor.base.Bytes;
import dev.praetor.gossip.serf.message.NamedPayload;
import dev.praetor.gossip.serf.message.TimedEvents;
import dev.praetor.model.wire.Unsigned;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A buffer of the user events of the last {@value #SLOTS} Lamport times. It detects duplicates and is included in each
 * push/pull (wire-gossip.md 7.10, 11.11). Confined to the pool's thread.
 */
final class EventRing {

    static final int SLOTS = 512;

    /** The largest event that any member can send, whatever its settings. */
    private static final int MAX_EVENT_SIZE = 9 * 1024;

    /**
     * Events share a Lamport time only when members send them concurrently, so a count far above any cluster size
     * indicates forged events.
     */
    private static final int MAX_EVENTS_PER_TIME = 1_024;

    /** The total size limit, which keeps the full state below the push/pull limit. */
    private static final int MAX_BYTES = 8 << 20;

    /** The size charged for an event in addition to its name and payload. */
    private static final int OVERHEAD = 64;

    private record Slot(@Unsigned long time, List<NamedPayload> events) {}

    private final @Nullable Slot[] slots = new Slot[SLOTS];
    private int bytes;

    /** Records an event. Returns false if it is a duplicate, is too large or exceeds a limit. */
    boolean add(@Unsigned long time, String name, @Nullable Bytes payload) {
        int position = (int) Long.remainderUnsigned(time, SLOTS);
        Slot slot = slots[position];
        if (slot == null || slot.time() != time) {
            bytes -= slot == null
                    ? 0
                    : slot.events().stream().mapToInt(EventRing::cost).sum();
            slot = new Slot(time, new ArrayList<>(1));
            slots[position] = slot;
        }
        for (NamedPayload known : slot.events()) {
            if (known.isSame(name, payload)) {
                return false;
            }
        }
        NamedPayload event = new NamedPayload(name, payload);
        int cost = cost(event);
        if (cost > MAX_EVENT_SIZE + OVERHEAD
                || slot.events().size() >= MAX_EVENTS_PER_TIME
                || bytes + cost > MAX_BYTES) {
            return false;
        }
        bytes += cost;
        slot.events().add(event);
        return true;
    }

    private static int cost(NamedPayload event) {
        Bytes payload = event.payload();
        return OVERHEAD + event.name().length() + (payload == null ? 0 : payload.length());
    }

    /** Returns all slots in order, for a push/pull. */
    List<@Nullable TimedEvents> all() {
        List<@Nullable TimedEvents> all = new ArrayList<>(Arrays.asList(new TimedEvents[SLOTS]));
        for (int position = 0; position < SLOTS; position++) {
            Slot slot = slots[position];
            if (slot != null) {
                all.set(position, new TimedEvents(slot.time(), List.copyOf(slot.events())));
            }
        }
        return all;
    }
}
