package dev.praetor.model.migration;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/**
 * Starts a takeover or the way back.
 *
 * @param maxPauseMs the longest acceptable write pause; 0 selects the default
 * @param dryRun whether to stop after the rehearsal
 * @param force whether to continue although the rehearsal was too slow
 * @param settingsChecked whether the operator has compared the settings that the standbys cannot read
 * @param keep the side that {@code migrate resolve} puts in charge, or empty
 */
@GoStruct("MigrationRequest")
public record MigrationRequest(
        String datacenter,
        long maxPauseMs,
        boolean dryRun,
        boolean force,
        boolean settingsChecked,
        String keep,
        @Inline WriteRequest writeRequest)
        implements AddressedWrite {
    public static final long DEFAULT_MAX_PAUSE_MS = 4_000;
    public static final long LONGEST_PAUSE_MS = 600_000;

    /** Returns a request for {@code MigrationBack}. A leader that does not know the field only rehearses. */
    public static MigrationRequest resolve(String datacenter, String keep, WriteRequest writeRequest) {
        return new MigrationRequest(datacenter, 0, true, false, false, keep, writeRequest);
    }
}
