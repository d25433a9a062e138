package dev.praetor.model.catalog;

import dev.praetor.model.request.CatalogResponse;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A response that maps each service name to the union of its tags. */
@GoStruct("IndexedServices")
public record IndexedServices(
        @Nullable Map<String, List<String>> services,
        @Inline QueryMeta meta) implements CatalogResponse {}
