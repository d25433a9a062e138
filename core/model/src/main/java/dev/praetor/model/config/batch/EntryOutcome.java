package dev.praetor.model.config.batch;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outcome for one entry of a batch.
 *
 * @param change one of the constants; empty if the batch was rejected
 * @param error why this entry made the batch fail
 * @param warnings valid settings that are unlikely to have the intended effect
 */
@GoStruct("EntryOutcome")
public record EntryOutcome(
        String kind,
        String name,
        @OmitEmpty String change,
        @OmitEmpty String error,
        @OmitEmpty @Nullable List<String> warnings) {

    public static final String CREATE = "create";
    public static final String UPDATE = "update";
    public static final String NONE = "none";
}
