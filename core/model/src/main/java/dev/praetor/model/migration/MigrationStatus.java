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
 * @param method how the leader's last takeover or its rehearsal moved the state, {@link #LOG} or {@link #COPY}; empty
 *     if this leader has run none, or has moved back since
 * @param methodReason why that method was chosen
 * @param copyMs the duration of the last full copy outside a pause
 * @param warnings the preflight's warnings in the response to a takeover, Consul's non-voters in the response to a
 *     handback, or else the standbys that do not relay
 * @param check the takeover's final check, until Consul is in charge again
 */
@GoStruct("MigrationStatus")
public record MigrationStatus(
        String phase,
        long pauseMs,
        List<ConsulServerStatus> consulServers,
        String step,
        String error,
        String method,
        String methodReason,
        long copyMs,
        @OmitEmpty @Nullable List<String> warnings,
        @OmitEmpty @Nullable TakeoverCheck check) {
    /** The state is copied before the pause, and kept current by replaying Consul's log. */
    public static final String LOG = "log";

    /** The whole state is copied during the pause. */
    public static final String COPY = "copy";

    /** Starts the message of every error that HTTP reports as a conflict. */
    public static final String CONFLICT = "Cannot migrate: ";

    public MigrationStatus(
            String phase, long pauseMs, List<ConsulServerStatus> consulServers, String step, String error) {
        this(phase, pauseMs, consulServers, step, error, "", "", 0, null, null);
    }

    public MigrationStatus withWarnings(List<String> found) {
        return MigrationStatusBuilder.from(this)
                .warnings(found.isEmpty() ? null : found)
                .build();
    }
}
