package dev.praetor.model.peering;

import dev.praetor.model.filter.Filterable;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The peers to which a service is exported, sorted. */
@Filterable
@GoStruct("api.ResolvedConsumers")
public record ResolvedConsumers(@OmitEmpty @Nullable List<String> peers) {}
