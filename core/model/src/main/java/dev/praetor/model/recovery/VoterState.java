package dev.praetor.model.recovery;

import dev.praetor.model.operator.RaftStats;
import org.jspecify.annotations.Nullable;

/**
 * What a server can contribute to a {@link Quorum}. This is the only definition of a working voter. Pure.
 *
 * <p>Heartbeats and gossip cannot tell, because a server with a hung disk or in a repair still takes part in both. So
 * each server reports on itself.
 */
public enum VoterState {
    /** Stores entries, and votes within the election timeout. An automatic step relies only on such servers. */
    WORKING,
    /** Stores entries for the current leader, but syncs too slowly to elect another. */
    SLOW,
    /** Responds, but stores no entries, for example because its disk has stalled or it is being repaired. */
    FAILING,
    /** Does not respond. */
    SILENT;

    /** Well below the stall limit, because servers that stall together notice it at slightly different times. */
    private static final long MAX_PENDING_MILLIS = 2000;

    /** Classifies a server that responds. */
    public static VoterState of(boolean storesEntries, boolean slow) {
        if (!storesEntries) {
            return FAILING;
        }
        return slow ? SLOW : WORKING;
    }

    /** Classifies a server by its report, which is null if its release sends none. */
    public static VoterState of(@Nullable StorageReport storage) {
        return storage == null
                ? WORKING
                : of(
                        !storage.stalled() && !storage.isRepairing(),
                        storage.slow() || storage.pendingMillis() >= MAX_PENDING_MILLIS);
    }

    /** Classifies a server by the stats into which it has condensed its own state. */
    public static VoterState of(RaftStats stats) {
        return of(!stats.lastContact().equals(RaftStats.NEVER), stats.isSlow());
    }

    public boolean isWorking() {
        return this == WORKING;
    }

    /** Returns whether the server helps the current leader to commit, however slowly. */
    public boolean storesEntries() {
        return this == WORKING || this == SLOW;
    }
}
