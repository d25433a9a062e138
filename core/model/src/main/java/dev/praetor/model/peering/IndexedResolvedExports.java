package dev.praetor.model.peering;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A response listing exported services by name. */
@GoStruct("IndexedResolvedExports")
public record IndexedResolvedExports(
        @Nullable List<ResolvedExport> services, @Inline QueryMeta meta) {}
