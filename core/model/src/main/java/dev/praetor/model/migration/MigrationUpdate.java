package dev.praetor.model.migration;

import dev.praetor.model.wire.GoStruct;
import org.jspecify.annotations.Nullable;

/**
 * A change to the {@link StoredMigration}. Any update first stores the initial state if there is none.
 *
 * @param progress replaces the stored record unless it is null; a new phase also ends the hold
 * @param holdTerm starts a hold in this term unless it is 0
 * @param release whether to end the hold
 */
@GoStruct("MigrationUpdate")
public record MigrationUpdate(@Nullable MigrationRecord progress, long holdTerm, boolean release) {
    public static final MigrationUpdate INITIALIZE = new MigrationUpdate(null, 0, false);
    public static final MigrationUpdate RELEASE = new MigrationUpdate(null, 0, true);

    public static MigrationUpdate commit(MigrationRecord progress) {
        return new MigrationUpdate(progress, 0, false);
    }

    public static MigrationUpdate hold(long term) {
        return new MigrationUpdate(null, term, false);
    }
}
