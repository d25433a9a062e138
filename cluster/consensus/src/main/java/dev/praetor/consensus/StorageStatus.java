package dev.praetor.consensus;

import java.nio.file.Path;
import java.util.List;

/**
 * The condition of a member's Raft files.
 *
 * @param damage the reason for the repair; empty if the phase is {@link Phase#INTACT}
 * @param setAside the directories that hold files from before a repair, until an operator deletes them
 * @param snapshotError why the last attempt to write a snapshot failed; empty if it succeeded
 */
public record StorageStatus(Phase phase, String damage, List<Path> setAside, String snapshotError) {
    public static final StorageStatus HEALTHY = new StorageStatus(Phase.INTACT, "", List.of(), "");

    /** The progress of a repair. A member votes and serves its own state only while it is intact. */
    public enum Phase {
        INTACT,
        /** The files are damaged, and stay untouched until the other members prove that they have a quorum. */
        WAITING,
        /** The damaged files are set aside, and the leader is sending its data. */
        CATCHING_UP
    }

    public boolean isIntact() {
        return phase == Phase.INTACT;
    }
}
