package dev.praetor.model.migration;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a migration.
 *
 * @param phase {@code none}, {@code standby}, {@code sealing}, {@code active}, {@code unsealing} or
 *     {@code conflict}
 * @param pauseMs the last write pause or, in the response to a dry run, the duration of the rehearsed copy
 * @param step the step in progress; empty if there is none
 * @param error why the leader's last attempt failed; empty if it succeeded
 * @param warnings the preflight's warnings in the response to a takeover, or else the standbys that do not relay
 */
@GoStruct("MigrationStatus")
public record MigrationStatus(
        String phase,
        long pauseMs,
        List<ConsulServerStatus> consulServers,
        String step,
        String error,
        @OmitEmpty @Nullable List<String> warnings) {
    /** Starts the message of every error that HTTP reports as a conflict. */
    public static final String CONFLICT = "Cannot migrate: ";

    public MigrationStatus(
            String phase, long pauseMs, List<ConsulServerStatus> consulServers, String step, String error) {
        this(phase, pauseMs, consulServers, step, error, null);
    }

    public MigrationStatus withWarnings(List<String> found) {
        return MigrationStatusBuilder.from(this)
                .warnings(found.isEmpty() ? null : found)
                .build();
    }
}
