package dev.praetor.model.recovery;

import dev.praetor.model.wire.GoStruct;
import java.util.List;

/**
 * The condition of a server's disk and Raft files.
 *
 * @param pendingMillis the age of its oldest unfinished disk write
 * @param waiting whether its files are damaged, and it needs a healthy quorum to repair them
 * @param catchingUp whether it is copying the leader's data to repair its own
 * @param damage the reason for the repair
 * @param setAside the directories that hold files from before a repair
 * @param snapshotError why its last Raft snapshot failed; empty if it succeeded
 * @param slow whether its disk is too slow for an election
 * @param commitStuck whether it leads and cannot commit its entries
 */
@GoStruct("StorageReport")
public record StorageReport(
        boolean stalled,
        long pendingMillis,
        boolean waiting,
        boolean catchingUp,
        String damage,
        List<String> setAside,
        String snapshotError,
        boolean slow,
        boolean commitStuck) {
    /** The {@code damage} of a server that has found none itself. Stored in its repair file, so it cannot change. */
    public static final String REQUESTED = "an operator requests a repair";

    /** Returns whether the server waits only because an operator has requested a repair, which can be canceled. */
    public boolean waitsOnRequest() {
        return waiting && damage.equals(REQUESTED);
    }

    public boolean isRepairing() {
        return waiting || catchingUp;
    }
}
