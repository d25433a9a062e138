package dev.praetor.model.peering;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A response listing peerings by name. */
@GoStruct("IndexedPeerings")
public record IndexedPeerings(
        @Nullable List<Peering> peerings, @Inline QueryMeta meta) {

    public List<Peering> all() {
        return peerings == null ? List.of() : peerings;
    }
}
