package dev.praetor.model.intention;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response to an intention match.
 *
 * @param matches one list per service, in request order; {@code null} for a service without matches
 */
@GoStruct("IndexedIntentionMatches")
public record IndexedIntentionMatches(
        @Nullable List<@Nullable List<Intention>> matches,
        @Inline QueryMeta meta) {}
