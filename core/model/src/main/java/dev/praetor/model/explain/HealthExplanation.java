package dev.praetor.model.explain;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The checks that keep a service or node from passing; empty if it is healthy.
 *
 * @param isProtected whether {@code ?passing} returns the service's failing instances because of its protect threshold
 * @param missingServers for the service {@code consul}, the servers that the cluster has lost
 */
@GoStruct("HealthExplanation")
public record HealthExplanation(
        @Nullable List<ExplainedCheck> checks,
        @OmitEmpty @Key("Protected") boolean isProtected,
        @OmitEmpty @Nullable List<String> missingServers) {}
