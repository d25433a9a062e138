package dev.praetor.model.migration;

import dev.praetor.model.wire.DurationString;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.time.Duration;

/**
 * The body of {@code PUT /v1/praetor/migration/run} and {@code back}.
 *
 * @param maxPause zero selects the default
 */
@GoStruct("MigrationOptions")
public record MigrationOptions(
        @DurationString Duration maxPause,
        boolean dryRun,
        boolean force,
        @OmitEmpty boolean settingsChecked) {}
