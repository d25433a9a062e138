package dev.praetor.model.catalog;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Health counts for the whole catalog: one total for nodes, and one per service name and check name, sorted by name.
 */
@GoStruct("CatalogSummary")
public record CatalogSummary(
        @Nullable List<HealthSummary> nodes,
        @Nullable List<HealthSummary> services,
        @Nullable List<HealthSummary> checks) {}
