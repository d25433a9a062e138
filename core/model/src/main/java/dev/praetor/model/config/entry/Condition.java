package dev.praetor.model.config.entry;

import dev.praetor.model.wire.GoStruct;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A status condition of an entry.
 *
 * @param status {@code True}, {@code False} or {@code Unknown}
 * @param resource the resource that the condition refers to
 */
@GoStruct("Condition")
public record Condition(
        String type,
        String status,
        String reason,
        String message,
        @Nullable ResourceReference resource,
        @Nullable Instant lastTransitionTime) {}
