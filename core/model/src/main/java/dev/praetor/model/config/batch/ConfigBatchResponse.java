package dev.praetor.model.config.batch;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of an atomic write or a dry run. If any entry has an error, nothing was written.
 *
 * @param entries in the order of the request
 * @param impact the effect on proxies; set only by a successful dry run
 */
@GoStruct("ConfigBatchResponse")
public record ConfigBatchResponse(
        @Nullable List<EntryOutcome> entries,
        @OmitEmpty @Nullable ProxyImpact impact) {

    public boolean rejected() {
        return entries != null
                && entries.stream().anyMatch(entry -> !entry.error().isEmpty());
    }
}
