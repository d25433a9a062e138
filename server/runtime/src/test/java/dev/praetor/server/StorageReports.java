package dev.praetor.server;

import dev.praetor.model.recovery.StorageReport;
import java.util.List;

/** What a server reports in each condition of its disk. */
public final class StorageReports {
    public static final StorageReport WORKING = disk(0, false);
    public static final StorageReport SLOW = disk(0, true);
    public static final StorageReport STALLED = disk(4000, true);
    public static final StorageReport WAITING = report(0, true, false, false, false);
    public static final StorageReport CATCHING_UP = report(0, false, true, false, false);
    public static final StorageReport COMMIT_STUCK = report(0, false, false, false, true);

    private StorageReports() {}

    public static StorageReport disk(long pendingMillis, boolean slow) {
        return report(pendingMillis, false, false, slow, false);
    }

    private static StorageReport report(
            long pending, boolean waiting, boolean catchingUp, boolean slow, boolean stuck) {
        return new StorageReport(pending >= 4000, pending, waiting, catchingUp, "", List.of(), "", slow, stuck);
    }
}
