package dev.praetor.model.peering;

import dev.praetor.model.central.PeeredServiceName;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A response listing imported services. */
@GoStruct("IndexedPeeredServiceList")
public record IndexedPeeredServiceList(
        @Nullable List<PeeredServiceName> services, @Inline QueryMeta meta) {}
