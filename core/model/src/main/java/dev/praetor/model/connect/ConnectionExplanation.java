package dev.praetor.model.connect;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response of {@code GET /v1/praetor/connect/explain}.
 *
 * @param broken the first broken step, or null if there is none
 * @param steps the links between the two services, from the source to the destination
 * @param limits the timeouts and connection limits that apply, including Envoy's defaults
 */
@GoStruct("ConnectionExplanation")
public record ConnectionExplanation(
        String source,
        String destination,
        @Nullable ConnectionStep broken,
        List<ConnectionStep> steps,
        List<String> limits) {}
