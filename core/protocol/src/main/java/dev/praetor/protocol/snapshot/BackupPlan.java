package dev.praetor.protocol.snapshot;

import java.time.Duration;
import java.util.List;

/**
 * When and where to save snapshots.
 *
 * @param retain how many snapshots each destination keeps; 0 keeps all
 */
public record BackupPlan(Duration interval, int retain, List<Destination> destinations, Recipients recipients) {

    /** No snapshots are scheduled. */
    public static final BackupPlan NONE = new BackupPlan(Duration.ZERO, 0, List.of(), Recipients.NONE);

    public BackupPlan {
        destinations = List.copyOf(destinations);
    }
}
