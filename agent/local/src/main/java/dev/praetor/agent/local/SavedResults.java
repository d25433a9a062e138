package dev.praetor.agent.local;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of a {@link ResultFile}.
 *
 * @param savedAt when the restart was announced, in seconds since the epoch
 */
@GoStruct("savedResults")
public record SavedResults(long savedAt, @Nullable List<SavedResult> results) {}
