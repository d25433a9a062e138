package dev.praetor.model.migration;

import dev.praetor.model.wire.GoStruct;

/**
 * The replicated state of a migration.
 *
 * @param holdTerm Praetor's Raft term during which all servers hold requests, or 0
 */
@GoStruct("StoredMigration")
public record StoredMigration(MigrationRecord progress, long holdTerm) {
    public static final StoredMigration INITIAL = new StoredMigration(MigrationRecord.INITIAL, 0);

    public boolean isIn(String phase) {
        return progress.phase().equals(phase);
    }

    public boolean holdsIn(long term) {
        return holdTerm != 0 && holdTerm == term;
    }
}
