package dev.praetor.model.intention;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.JsonSkip;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A response listing intentions.
 *
 * @param dataOrigin {@link #FROM_ENTRIES}, which tells other datacenters to replicate config entries instead
 */
@GoStruct("IndexedIntentions")
public record IndexedIntentions(
        @Nullable List<Intention> intentions,
        @JsonSkip String dataOrigin,
        @Inline QueryMeta meta) {

    public static final String FROM_ENTRIES = "config";
}
