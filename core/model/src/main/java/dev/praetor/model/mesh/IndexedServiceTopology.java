package dev.praetor.model.mesh;

import dev.praetor.model.request.OrderedResponse;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import org.jspecify.annotations.Nullable;

/** A response with a service's topology. */
@GoStruct("IndexedServiceTopology")
public record IndexedServiceTopology(
        @Nullable ServiceTopology serviceTopology,
        @Key("FilteredByACLs") boolean filteredByAcls,
        @Inline QueryMeta meta)
        implements OrderedResponse {}
