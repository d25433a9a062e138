package dev.praetor.model.peering;

import dev.praetor.model.filter.Filterable;
import dev.praetor.model.wire.GoStruct;

/** An exported service and its consumers, after wildcards are expanded. */
@Filterable
@GoStruct("api.ResolvedExportedService")
public record ResolvedExport(String service, ResolvedConsumers consumers) {}
