package dev.praetor.model.migration;

import dev.praetor.model.wire.GoStruct;
import java.util.List;

/**
 * The progress of a migration.
 *
 * @param phase {@code none}, {@code standby}, {@code sealing}, {@code active}, {@code unsealing} or
 *     {@code conflict}
 * @param pauseMs the last write pause or, in the response to a dry run, the duration of the rehearsed copy
 * @param step the step in progress; empty if there is none
 * @param error why the leader's last attempt failed; empty if it succeeded
 */
@GoStruct("MigrationStatus")
public record MigrationStatus(
        String phase, long pauseMs, List<ConsulServerStatus> consulServers, String step, String error) {
    /** Starts the message of every error that HTTP reports as a conflict. */
    public static final String CONFLICT = "Cannot migrate: ";
}
