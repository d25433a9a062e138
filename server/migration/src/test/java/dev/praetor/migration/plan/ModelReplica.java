package dev.praetor.migration.plan;

import dev.praetor.migration.replay.LogEntry;
import dev.praetor.model.migration.ConsulLogEntry;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;

/** Replays Consul's entries on Praetor's state. */
final class ModelReplica {

    /** The IDs of the writes that cannot be replayed. */
    final Set<Integer> untranslated = new HashSet<>();

    /** Selects the writes that are replayed without an error, but have no effect. */
    IntPredicate mistranslated = _ -> false;

    /** Whether Praetor's servers can follow the log at all. */
    boolean supported = true;

    /** Consul's index that the state equals, or 0. */
    long index;

    int copies;

    boolean hasMistranslated;

    private final Simulation world;

    ModelReplica(Simulation world) {
        this.world = world;
    }

    void replay(List<ConsulLogEntry> entries, boolean tail) throws IOException {
        for (ConsulLogEntry committed : entries) {
            if (index == 0 || committed.index() != index + 1) {
                throw new IOException("entry " + committed.index() + " does not follow " + index);
            }
            ConsulLogEntry entry = world.defect == Defect.UNCOMMITTED_ENTRIES
                    ? world.feed.firstReceived.getOrDefault(committed.index(), committed)
                    : committed;
            if (entry.type() == LogEntry.COMMAND && !(tail && world.defect == Defect.SHORT_TAIL)) {
                apply(Integer.parseInt(entry.payload().utf8()));
            }
            index++;
            world.index = Math.max(world.index, index) + 1;
        }
    }

    private void apply(int write) throws IOException {
        if (untranslated.contains(write)) {
            if (world.defect != Defect.UNTRANSLATED_SKIPPED) {
                throw new IOException("an entry cannot be replayed");
            }
        } else if (!mistranslated.test(write)) {
            world.state = world.state.setBit(write);
        } else {
            hasMistranslated = true;
        }
    }
}
