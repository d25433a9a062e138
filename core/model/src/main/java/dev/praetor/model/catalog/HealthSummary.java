package dev.praetor.model.catalog;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;

/**
 * Counts by health status.
 *
 * @param name the service or check name; empty for nodes
 */
@GoStruct("HealthSummary")
public record HealthSummary(@OmitEmpty String name, int total, int passing, int warning, int critical) {}
