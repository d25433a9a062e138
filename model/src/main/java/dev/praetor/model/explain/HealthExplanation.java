package dev.praetor.model.explain;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The checks that keep a service or node from passing; empty if it is healthy. */
@GoStruct("HealthExplanation")
public record HealthExplanation(@Nullable List<ExplainedCheck> checks) {}
