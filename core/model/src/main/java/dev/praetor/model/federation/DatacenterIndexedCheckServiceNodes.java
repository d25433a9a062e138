package dev.praetor.model.federation;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A response listing service instances by datacenter. */
@GoStruct("DatacenterIndexedCheckServiceNodes")
public record DatacenterIndexedCheckServiceNodes(
        @Nullable Map<String, List<CheckServiceNode>> datacenterNodes,
        @Inline QueryMeta meta) {}
