package dev.praetor.model.peering;

import dev.praetor.model.catalog.ServiceName;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A response listing the exported mesh services of each peer that has any. */
@GoStruct("IndexedExportedServiceList")
public record IndexedExportedServiceList(
        @Nullable Map<String, List<ServiceName>> services,
        @Inline QueryMeta meta) {}
