package dev.praetor.model.catalog;

import dev.praetor.model.request.CatalogResponse;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A response listing service instances with their nodes and checks. */
@GoStruct("IndexedCheckServiceNodes")
public record IndexedCheckServiceNodes(
        @Nullable List<CheckServiceNode> nodes, @Inline QueryMeta meta) implements CatalogResponse {}
