package dev.praetor.migration.standby;

import dev.praetor.consensus.Leadership;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.StoredMigration;

/**
 * How a server treats requests.
 *
 * @param relayed whether Consul has the current state
 * @param held whether all requests except stale reads must wait
 * @param stopped whether they fail instead, because only the operator can end the wait
 */
record Route(boolean relayed, boolean held, boolean stopped) {
    static final Route INITIAL = new Route(true, false);

    Route(boolean relayed, boolean held) {
        this(relayed, held, false);
    }

    static Route of(StoredMigration stored, Leadership leadership) {
        // A server that is cut off from its leader may never see the next term.
        boolean held =
                stored.holdsIn(leadership.term()) && !leadership.leaderId().isEmpty();
        return switch (stored.progress().phase()) {
            case MigrationRecord.STANDBY -> new Route(true, held);
            case MigrationRecord.ACTIVE -> new Route(false, held);
            case MigrationRecord.UNSEALING -> new Route(false, true);
            case MigrationRecord.CONFLICT -> new Route(false, true, true);
            default -> new Route(true, true);
        };
    }
}
