package dev.praetor.gossip.serf;

import dev.praetor.model.wire.Unsigned;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the latest intent for each member that is not known yet (wire-gossip.md 7.5). Holds at most {@value
 * #MAX_INTENTS} intents. Confined to the pool's thread.
 */
final class RecentIntents {

    /** Bounds memory use, because a peer can send intents for any number of invented names. */
    static final int MAX_INTENTS = 65_536;

    /**
     * @param leaves true for a leave intent, false for a join intent
     */
    record Intent(boolean leaves, @Unsigned long time, long arrivedNanos) {}

    private final Map<String, Intent> intents = new HashMap<>();

    /** Records an intent and returns whether it is the first or newest for its member. */
    boolean add(String name, boolean leaves, @Unsigned long time, long nowNanos) {
        Intent known = intents.get(name);
        if (known != null && !LamportClock.isBefore(known.time(), time)) {
            return false;
        }
        if (known == null && intents.size() >= MAX_INTENTS) {
            return false;
        }
        intents.put(name, new Intent(leaves, time, nowNanos));
        return true;
    }

    @Nullable
    Intent of(String name) {
        return intents.get(name);
    }

    /** Discards the intents that arrived before the given time. */
    void expire(long beforeNanos) {
        intents.values().removeIf(intent -> intent.arrivedNanos() - beforeNanos < 0);
    }
}
